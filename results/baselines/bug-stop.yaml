# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-stop
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.7703 min, written: 11.31 KiB, requests: 19, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.7703 min, written: 11.31 KiB, requests: 19, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.7703 min, written: 11.31 KiB, requests: 19, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.7703 min, written: 11.31 KiB, requests: 19, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 95f891e966d0735b8af04c0e093255a1
passed-as: 'dd15c81a65ddd8dbb721941aabb40dd9'
scenario-file: '../../scenarios/bugs/stop.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 41
    fingerprint: 4a36d2cb00709d445fe1fb9c608498ee
    layers:
      F1: 0a58d50818339314ece0d3215e7d3875
      F2: 4c8f90ed300b25bf17e18448dacd1b4d
      F3: 8d482ee73ce75ddcbeea59a68d4df31a
      F4: 5095fc072959a9ed04d16352afe7c563
      F5: 6cc8b2c988eab635f228f1a3d9d30348
      F6: 2ffc54beb4d0a168baf7403d89c0752e
    spacing: 16
    points: [
      0f672e9c4dcb11ad, aeef2d013c60f114]
metrics:
  events: {values: [41], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [66721688019], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [20501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [46220688019], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [46220688019], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [4], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [31220688019], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1], better: lower, tolerance: 1%, gate: true}
  busy: {values: [34499500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [20000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [14499500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [11578], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4926], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [19], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [35501000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25184863], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25184863], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2655], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [4499500000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
