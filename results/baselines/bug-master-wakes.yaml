# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-master-wakes
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.02038 slot-h, delay: 1.252 min, written: 0 KiB, requests: 0, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.02038 slot-h, delay: 1.252 min, written: 0 KiB, requests: 0, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.02038 slot-h, delay: 1.252 min, written: 0 KiB, requests: 0, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A JobManager that resumes with an expired session can fail its job, which takes a random draw.', bad-runs: 100%, lost-work: 0.02038 slot-h, delay: 1.252 min, written: 0 KiB, requests: 0, seeds: 1, model: 19, recoup: '0.15.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.02038 slot-h, delay: 1.252 min, written: 0 KiB, requests: 0, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 2f294a2774395104dd19c8e649ab28fb
passed-as: '87e38e206826a18346c94406b32b424f'
scenario-file: '../../scenarios/bugs/master-wakes.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FAILED
    events: 12
    fingerprint: 8725629f22814f88e0a7723133a02932
    layers:
      F1: e8b7dbe37ad0f6d6e91bb4e14cff2649
      F2: 9f949bef9c3a23cd8102530a36cf305f
      F3: 99aa06d3014798d86001c324468d497f
      F4: 0741294b7f7079f5193ab212d1b71158
      F5: 2c0a8a99dc147d5445c3b49d035665b2
      F6: d29a8d4bdb263306e1b0264c0d986ccd
    spacing: 16
    points: []
metrics:
  events: {values: [12], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [75100000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [120250500000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [-45150500000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [75100000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [2], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39339711434], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [73369811981], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [73369811981], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [0], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [35770288566], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [20510288566], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [52859523415], better: lower, tolerance: 1%, gate: false}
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
