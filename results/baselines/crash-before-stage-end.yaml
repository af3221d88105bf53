# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: crash-before-stage-end
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2128 slot-h, delay: 1.086 min, written: 847.1 KiB, requests: 42, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2128 slot-h, delay: 1.086 min, written: 847.1 KiB, requests: 42, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2128 slot-h, delay: 1.086 min, written: 847.1 KiB, requests: 42, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2128 slot-h, delay: 1.086 min, written: 847.1 KiB, requests: 42, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9bb9d197cf26803f3a3d6dea480c36c1
passed-as: '7999970e62c0778f35373b6fb13e1901'
scenario-file: '../../scenarios/crash-before-stage-end.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1221
    fingerprint: 1d9dc615bd2eaef418ab7c48511c47d4
    layers:
      F1: 785af0001496a2f28747f8449e0eadfd
      F2: 65b51a0b13f778b80183ed215754bdf3
      F3: 8c3d1faa68d74ce38afe167a19d98def
      F4: b65e392e2fc7dc77cb11013d440ff017
      F5: 272721815bf8da3be91dd7c9fdb03236
      F6: dc0c17f3dbc4dfa14f8aa02948eb66d5
    spacing: 64
    points: [
      7fbdb20959fddb26, 2822e04b1f61b91d, 4d9a5c621f61b91d, 46770e7f1f61b91d,
      bb8d0aec1f61b91d, 3af530001f61b91d, 96a0738e1f61b91d, 29079e321f61b91d,
      9ce5ca9c1f61b91d, c4697b79d8d8a908, 428c6271d8d8a908, e3b0bad2d8d8a908,
      0e519872b9913141, 4683d7c21bd3d5aa, d6dcc0f3bcdc8331, c9abe307df38040a,
      5e4b01e347f5db23, b79757da59d49e31, 1e4ddf05c52f2051]
metrics:
  events: {values: [1221], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [124216625140], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [65186629899], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [65186629899], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [39], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39361994075], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [39], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2575493394044], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [766063647205], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1014356907], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [170], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [867456], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [711408], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [29], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [29], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [42], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [84851707861], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [35205845], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [25574635824], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [50505162043], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [689983849338], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
