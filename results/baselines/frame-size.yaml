# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: frame-size
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 1.779 slot-h, delay: 7.866 min, written: 971.7 KiB, requests: 61, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 1.779 slot-h, delay: 7.866 min, written: 971.7 KiB, requests: 61, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 1.779 slot-h, delay: 7.866 min, written: 971.7 KiB, requests: 61, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 1.779 slot-h, delay: 7.866 min, written: 971.7 KiB, requests: 61, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 6fff7d97858c5e9fb57c0e924435efd1
passed-as: '8f2c82eb43ee057b06a3bef86237dc48'
scenario-file: '../../scenarios/frame-size.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1090
    fingerprint: da6475cd73766d3a0f2d93b4d0e56b6c
    layers:
      F1: 83254c79951c97925be61073a7422eef
      F2: 6279b63b551bd2c399eadacbe79afe13
      F3: f3fb4116a6727e29e8c50ac825b7b61b
      F4: 4c28b599f7748f7fb61abffd0763cdc3
      F5: 344f947e28065cfd8b6f888cad26d27a
      F6: 65a751f10b25202cbb83526002f15008
    spacing: 64
    points: [
      2dd6ddeec56646dd, 7dfa493ce369511c, d16dc2105e6445df, 5ece3b78348b8064,
      bcd2ea18cb1486ad, 6cd92eac52709927, ebc62d15249d8c1f, f28247246f822e39,
      74d77de8513a0591, 82863d24b6d59d14, 28f2a7b8b10d9c0d, 052bad4aa40acae0,
      8ffae9485f75d024, 711ec31c5f75d024, 2eb33397cd0f3602, 9bccf0ce26fc24cf,
      0cdd9ee528891c28]
metrics:
  events: {values: [1090], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [975212259323], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [503259423204], better: lower, tolerance: 1%, gate: false}
  delay: {values: [471952836119], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [471952836119], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [193], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [337], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [128], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [69348220760], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [128], better: lower, tolerance: 1%, gate: true}
  busy: {values: [14105609845744], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7700000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [6405609845744], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [314390154256], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [323], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [994974], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [368176], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [22], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [22], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [61], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [905861115359], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30021432530], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [51934304], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [26746880], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [12596367], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [201326592], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [5609845744], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [320000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [320000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [5760000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
