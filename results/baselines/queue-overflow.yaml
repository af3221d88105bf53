# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: queue-overflow
scenario: 9427e5fd97314137c6f09d04507650f6
scenario-file: '../../scenarios/library/queue-overflow.yaml'
not-simulated: []
recoup: '0.8.0'
model: 11
source-digest: 'a4f15bb669e95ebd'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.7.0', why: 'Late snapshots expire, and a rejected master withdraws its claim.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1475
    fingerprint: 55c47908bfcff299ee0d26e6c3d768b1
    layers:
      F1: 81faf2e5b223218838b0d641bfe76ddc
      F2: 57014a23860fe712d4f4c286b006d042
      F3: ce4d699364ce63b229bea22bbb2abc34
      F4: 093783ac29569c047334074afa058d6e
      F5: 2426bc36f8f7c1fdadb94e6a727019ba
      F6: 6bbd3a3a9bc2587cb319076afa5ff96d
    spacing: 64
    points: [
      39e9e37757099f0c, cd39d4c5e5e7ab20, 7cc6a418e3e34934, 9ccd7cc2e3e34934,
      3898de9ee3e34934, 7dfc23a2e3e34934, 4e3c6db1e3e34934, 136fe670e3e34934,
      522a5994e3e34934, 7ea4d87de3e34934, f2dbbf95e3e34934, 10c5314ae3e34934,
      8dc8ec4ec1ee57b0, 91baccf9104143fb, e7c20180a9fd2889, dbb1a4f7a475ec82,
      3d688a4cdf37bff1, 1afbd3906d631d49, a85cfd6572c568ac, 592100d0e1d85e7f,
      9a80dcab7f9196ee, ee3d550e86191384, 5a92ad1ab591580d]
metrics:
  events: {values: [1475], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357298480731], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31761860595], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31761860595], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [381], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [3], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18584189789], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [3], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7326734613201], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [282834691084], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242653395200], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [432], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3369857], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [91], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [91], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [36], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1452288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [2613956], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [91], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [91], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [116], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [188352368175], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [150420682772], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [270532608], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [207256663707], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [75578027377], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
