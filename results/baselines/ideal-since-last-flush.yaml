# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: ideal-since-last-flush
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.0006111 slot-h, delay: 0.2033 min, written: 65.67 KiB, requests: 14, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.0006111 slot-h, delay: 0.2033 min, written: 65.67 KiB, requests: 14, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.0006111 slot-h, delay: 0.2033 min, written: 65.67 KiB, requests: 14, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.0006111 slot-h, delay: 0.2033 min, written: 65.67 KiB, requests: 14, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 1b1087f3bd2b2471d9edf6f0471018e7
passed-as: 'bf439623ae4b8607858042d314496651'
scenario-file: '../../scenarios/ideal/since-last-flush.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 113
    fingerprint: 9a2327456e96b8a77cdb61536c8031e2
    layers:
      F1: 65b932b02206bd59ecad3a224720051e
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: 20fecc8ae2fa9dab70808a4b03d7af1d
      F4: fb7afa6c467187c3093a85575cd3c393
      F5: 1bbe35c11af04973849538de0548b20a
      F6: 0452841df203f7913085d2f4df7687e6
    spacing: 16
    points: [
      f354449059fddb26, 530f7bd859fddb26, 86c8df12ccf62756, 038a03491180dd92,
      8765cfb7c3dba2d5, 3d2a9baa0ebbd9d5, c546f6940ebbd9d5]
metrics:
  events: {values: [113], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [26200000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [14000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [12200000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [12200000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [20], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [24], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [3], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [3], better: lower, tolerance: 1%, gate: true}
  busy: {values: [16200000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [14000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [2200000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [600000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [24], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [67246], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [22], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [47224], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [14], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [16200000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25329664], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25329664], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [100000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [2100000000], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
