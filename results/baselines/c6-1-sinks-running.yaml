# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c6-1-sinks-running
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 0.25 min, written: 121 KiB, requests: 15, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 0.25 min, written: 121 KiB, requests: 15, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 0.25 min, written: 121 KiB, requests: 15, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 0.25 min, written: 121 KiB, requests: 15, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 00da215f313e34aceccdb902f06b50e9
passed-as: '28f14cc5f732da83b69f91a73c8e0761'
scenario-file: '../../scenarios/upstream/c6-1-sinks-running.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 110
    fingerprint: 17d8ede612fca9917802fb388f6799f0
    layers:
      F1: 61b120af7088400b115634f8bbc7f541
      F2: 3fd7ce78b1ce2ef61e135982114e3080
      F3: 6e57b2b202866a9f46b79c43ef943c86
      F4: 468275ff1b9af3cc0327b6bb93dddc2e
      F5: a515510559699a0c3d5f4c30d71eca0d
      F6: 8bd1e7f6e9effb782238df0630d1f125
    spacing: 16
    points: [
      39b86a12436cda76, 8e18c1ff436cda76, 8428daf0a218e085, 0501d13039d7d306,
      7c824d7958b62f81, 476ee10658b62f81]
metrics:
  events: {values: [110], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [45000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [30000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [15000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [15000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [16], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [24], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [280000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [240000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [40000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [56000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [18], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [123859], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [16], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [67296], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [97163], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [15], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [35000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25407368], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25405516], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3811], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [4194304], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [40000000000], better: lower, tolerance: 1%, gate: false}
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
