# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q88-faultless
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 12360 KiB, requests: 99, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 12360 KiB, requests: 99, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 12360 KiB, requests: 99, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Without a fault, a bound on lost work tests nothing.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 12360 KiB, requests: 99, seeds: 1, model: 18, recoup: '0.15.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 12360 KiB, requests: 99, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 052b634621d462a1c12a9fc455d743f4
passed-as: '73c90084fe63caf2faab8c859d28ae60'
scenario-file: '../../scenarios/tpcds/q88-faultless.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 17545
    fingerprint: 3cf8b7988bbd7f6326ddcbc5711af356
    layers:
      F1: b301562917a3d42df7d26aae5c59e4c7
      F2: 4bb7703273a29a68655ea63c74b9af1c
      F3: f3bb70d3256639f2a89b7dfb9b380a85
      F4: ef7ba5b88b69ed701790db5c7f374106
      F5: 86a2da59586195b390bcee72aa093edb
      F6: 60e4bf3de898f4c3fd0113494b7a784b
    spacing: 1024
    points: [
      84fc7708cf0a186f, 6b94e4d11fbe5980, f1d2c3bdfc205534, 3e0bdc1c9514c905,
      ab4ba6bdc62a23a7, 67ba7707c62a23a7, 257978ed11b8b688, bda7628c11b8b688,
      ce7b4115e0aaa546, d8d8b7796352db5a, 5269e76f38ac50e6, 82ac088b7e67b729,
      bd1bc2ee3ff80b9c, e2c20f6c532b3b5e, d58a788155eae008, 5b1b72b9d79b1293,
      23c3029377aae0e6]
metrics:
  events: {values: [17545], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [245393317594], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [245393317594], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [3472], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3472], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3852698776483], better: lower, tolerance: 1%, gate: false}
  useful: {values: [3852698776483], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3498], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [12660813], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [47], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1060584], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [99], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [245390394390], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2923204], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [58868661], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [57169408], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [89468], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
