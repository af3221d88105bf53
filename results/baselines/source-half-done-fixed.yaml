# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: source-half-done-fixed
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.09337 slot-h, delay: 0.8003 min, written: 2637 KiB, requests: 55, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.09337 slot-h, delay: 0.8003 min, written: 2637 KiB, requests: 55, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.09337 slot-h, delay: 0.8003 min, written: 2637 KiB, requests: 55, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.09337 slot-h, delay: 0.8003 min, written: 2637 KiB, requests: 55, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: b8435fef429756048082bbe3789fa98c
passed-as: 'aa21c402cde1ab46388b71677ae9bca0'
scenario-file: '../../scenarios/source-half-done-fixed.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 679
    fingerprint: de336278e14665d4bd541d05ed6710a9
    layers:
      F1: dab1002960a450b53d8ebf8d0c2b9f40
      F2: ce8707feb4ee5ec4efa75b78e399c06e
      F3: 05ffefd3c1ac91224bf98495ec69ef64
      F4: b264b2a94517035c060f3d64c9a110e0
      F5: 67bff4dc53e25b9c783714ff8749c26b
      F6: 8c5330f1893e82fa19c4d701983bf100
    spacing: 32
    points: [
      8489f34259fddb26, 33ff635d6487dc6a, 34ea3c23ee3ae6a1, 390af0c43c279c2a,
      1357fc158b1442bd, c3c2a3f667a36449, 468a050094c13f14, 74eb23823b5fecd5,
      9376c2a6e2d95f3b, 6f643a7de2d95f3b, 7b7ff4aa3d6a40aa, 16cf5300c5b5a1f5,
      21c9265154ff4b3d, 629e14b500556dc5, a40d0c250b0dcc5c, 8e2cf79080dcff9d,
      1fc35838fe120e9a, 2bc620c4d9bcf4ce, b2d44c54773edb30, 6d3869765876ec30,
      3ebb962d42125406]
metrics:
  events: {values: [679], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [112707535667], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [64688215227], better: lower, tolerance: 1%, gate: false}
  delay: {values: [48019320440], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [48019320440], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [120], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [165], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [6], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39356893073], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [6], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2124244458804], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1788117540203], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [336126918601], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [266303496834], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [128], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [2700227], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [45], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [45], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [34], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [2287672], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [943872], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [45], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [45], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [55], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [73347719390], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30104843], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [29293264], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [28145549], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [8105], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1006632960], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [276872005553], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [8961480612], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [50293432436], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
