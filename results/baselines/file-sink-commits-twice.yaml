# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: file-sink-commits-twice
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.1054 slot-h, delay: 1.48 min, written: 101.7 KiB, requests: 38, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.1054 slot-h, delay: 1.48 min, written: 101.7 KiB, requests: 38, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.1054 slot-h, delay: 1.48 min, written: 101.7 KiB, requests: 38, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.1054 slot-h, delay: 1.48 min, written: 101.7 KiB, requests: 38, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: d1cc65d510a36df740828a88d03d4650
passed-as: 'e88c4f63dbfce2bc1670df4c34b97e01'
scenario-file: '../../scenarios/file-sink-commits-twice.yaml'
not-simulated:
  - 'resourcemanager.taskmanager-registration.timeout = 5 min'
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 203
    fingerprint: 68aa645d19a20657f3e1e652661325db
    layers:
      F1: a23d3c5571c7353624172711de4d3153
      F2: f1fb6e251f67695764ca404139da7b38
      F3: ee76cf076a2577b063db912776898054
      F4: cbb4f9ddbfa1e44f62a9d948a79e12ec
      F5: 547aef0b0932a59832ed2ff087e431ae
      F6: dd5629293dd007b48f74aecdb37deafa
    spacing: 16
    points: [
      0ae29ce6e9339ae0, 59b0bc845634d5aa, 9077184821ef8df2, d14c78a036d97f91,
      15d6dd3d775038d3, 5a9083f250c30a19, d18e695150c30a19, fcb1a4ebb7d1e7a2,
      94f41fb56c28f035, f5f23315a8764e29, d79fac37cd2ccd45, a0ef58ace9a3a438]
metrics:
  events: {values: [203], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [244655407365], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [155878568234], better: lower, tolerance: 1%, gate: false}
  delay: {values: [88776839131], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [88776839131], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [24], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [36], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [8], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [4], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39350221594], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [8], better: lower, tolerance: 1%, gate: true}
  busy: {values: [1380476310151], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1000991798824], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [379484511327], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [128883419013], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [35], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [104189], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [52013], better: lower, tolerance: 1%, gate: false}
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
  io-server-requests: {values: [38], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [205302262567], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [23433364], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25375830], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25375830], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3466], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [134217728], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [196706470148], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [1000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [181778041179], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
