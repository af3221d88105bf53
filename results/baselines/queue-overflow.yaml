# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: queue-overflow
scenario: 9427e5fd97314137c6f09d04507650f6
scenario-file: '../../scenarios/library/queue-overflow.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1475
    fingerprint: c92623c1786fd5445225a212b125efe6
    layers:
      F1: 423b911b4e366f97f89c20802180f1dc
      F2: 57014a23860fe712d4f4c286b006d042
      F3: ce4d699364ce63b229bea22bbb2abc34
      F4: 093783ac29569c047334074afa058d6e
      F5: 2426bc36f8f7c1fdadb94e6a727019ba
      F6: 6bbd3a3a9bc2587cb319076afa5ff96d
    spacing: 64
    points: [
      8a59840b57099f0c, 94074199e5e7ab20, 074eafaae3e34934, 8fca33e2e3e34934,
      d5095461e3e34934, 58cae99be3e34934, 4ff33a9ae3e34934, 30a3c946e3e34934,
      7f630a6be3e34934, e93b094fe3e34934, 830c1fc8e3e34934, 4e5fea34e3e34934,
      51e49d31c1ee57b0, 2de037a0104143fb, 7f68fe71a9fd2889, d17602caa475ec82,
      f2299098df37bff1, 85a2c0cf6d631d49, c2ad567b72c568ac, 45ed52b2e1d85e7f,
      572bf24e7f9196ee, f544b5a686191384, 48472f1ab591580d]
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
