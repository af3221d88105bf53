# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q72-recovery-off
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 1.204 slot-h, delay: 1.249 min, written: 0 KiB, requests: 0, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 1.204 slot-h, delay: 1.249 min, written: 0 KiB, requests: 0, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 1.204 slot-h, delay: 1.249 min, written: 0 KiB, requests: 0, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 1.204 slot-h, delay: 1.249 min, written: 0 KiB, requests: 0, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 3e4586e97c13af6113fe670dcf3cf5e7
passed-as: '031e07ff505489a48e9ac2358d0f7ac1'
scenario-file: '../../scenarios/tpcds/q72-recovery-off.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 11991
    fingerprint: 042e47acb9b906bedc9e39d5208d2519
    layers:
      F1: d86a85e1abcdcc29bccf42e1c3f11b5d
      F2: 64f2daaec14e2b79c1b6637d22a19821
      F3: 99aa06d3014798d86001c324468d497f
      F4: f3db6d2c3ee3c35e216616ee58cf9ea9
      F5: 2c0a8a99dc147d5445c3b49d035665b2
      F6: 920d7f9644129fb4e54be368dad66ebe
    spacing: 512
    points: [
      707af66ea4faafd0, 69cb78a2a4faafd0, c680b2c6a4faafd0, 37e5ac06a4faafd0,
      cf6cac25a4faafd0, 434a4145a4faafd0, 4f199cf8a4faafd0, 273581fea4faafd0,
      b60d842ea4faafd0, d64bf185a4faafd0, 6b196c29c408047a, 615377d5c408047a,
      958bb6d2c408047a, 75e9a153c408047a, d7940a31c408047a, 68ac5818c408047a,
      da66b08ac408047a, 303deea5c408047a, 5e145d30c408047a, dcc1430fc408047a,
      0af8917bc408047a, 7d32a268c408047a, ac3a30a5c408047a]
metrics:
  events: {values: [11991], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [146187181520], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [71234721391], better: lower, tolerance: 1%, gate: false}
  delay: {values: [74952460129], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [74952460129], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1441], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [2626], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1057], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39335099434], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1057], better: lower, tolerance: 1%, gate: true}
  busy: {values: [12248128952605], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7913608412737], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [4334520539868], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [2118610168170], better: lower, tolerance: 1%, gate: false}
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
  protection-unprotected: {values: [106857470086], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2318972309], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [1674058142318], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [2660462397550], better: lower, tolerance: 1%, gate: false}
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
