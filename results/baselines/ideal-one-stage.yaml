# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: ideal-one-stage
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0 KiB, requests: 0, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0 KiB, requests: 0, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0 KiB, requests: 0, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Without a fault, a bound on lost work tests nothing.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0 KiB, requests: 0, seeds: 1, model: 18, recoup: '0.15.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0 KiB, requests: 0, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 19b94906e56da0b257e04a54727bbe43
passed-as: '2fd3c4ba33fc6edb22a570307ab51668'
scenario-file: '../../scenarios/ideal/one-stage.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 30
    fingerprint: 48485b3f9a1e6d199d5f5c13fcadfec6
    layers:
      F1: e8878c25830098b2916506b4337b0f68
      F2: 3258ca92e0a00944b2987a9d949e807c
      F3: 99aa06d3014798d86001c324468d497f
      F4: 99aa06d3014798d86001c324468d497f
      F5: 2c0a8a99dc147d5445c3b49d035665b2
      F6: 41e75dda7b4f4a6e5d2a078f14aae57c
    spacing: 16
    points: [
      75439984a4faafd0]
metrics:
  events: {values: [30], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [90000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [90000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [10], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [10], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [300000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [300000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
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
  protection-unprotected: {values: [90000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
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
