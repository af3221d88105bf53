# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: failing-snapshots
scenario: 0c2d0ea0a64eeadc301743124e9a8a3c
scenario-file: '../../scenarios/library/failing-snapshots.yaml'
not-simulated: []
recoup: '0.8.0'
model: 12
source-digest: '02b2ed417d7a31a2'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
runs:
  - seed: 1
    state: FINISHED
    events: 1911
    fingerprint: d52ff9ee5b4c118c79f13b83890ca484
    layers:
      F1: 3a1c31d8352b51cb38728c30c17e303e
      F2: a84a36e22719842b1722bdb966ed5726
      F3: eca9927530db61e2af3ccf2ffc0c6808
      F4: 9900e1aa8684cdf6130d10ff273c1a54
      F5: b37b455b61c5ce8ec9e0b05db039496f
      F6: 2b840a8d6f6047376a250a2b5bc19ae5
    spacing: 64
    points: [
      30a8286a8c870b9b, 1f9dc07054284830, 6c2b847b4a1571a7, 1398c8f9339cbd12,
      b4a321e92392e964, d6b82f21ca43ee76, f408abcfca751c0b, 3969065ca30106dd,
      7d1646419cd940a3, 13fbc0ecae6ed293, ceb5a881f7431038, 68412641fca2f373,
      c63579449b947705, 786713e10e9fd798, 619c4a03ff0e8148, 28e1761423001092,
      6b8f57731b0fa160, 07e2dd7c9b7527d2, 645afaa1dd02ae42, 3348c7e1c77dade8,
      c62fae3baa8b442d, 7739a460d9f24a68, 168184d0f69f2416, ed250be1c3bc4d32,
      b140aa307c29e6a2, 81c130b03fe5f0bf, cfc70f7d2b8f8526, 7f4f3003eb7ecd67,
      d59d84565b56546c]
metrics:
  events: {values: [1911], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357267838459], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31731218323], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31731218323], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [383], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18549570726], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7388690606890], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [344790684773], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [234552747986], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [797], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1778883], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [240], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [240], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [38], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1336384], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [180708], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [240], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [240], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [268], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [338709850148], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [32558527], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [273678336], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [226070072170], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [27299086810], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [91421525793], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
