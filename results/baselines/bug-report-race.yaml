# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-report-race
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.03458 slot-h, delay: 1.667 min, written: 8.08 KiB, requests: 16, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.03458 slot-h, delay: 1.667 min, written: 8.08 KiB, requests: 16, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.03458 slot-h, delay: 1.667 min, written: 8.08 KiB, requests: 16, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.03458 slot-h, delay: 1.667 min, written: 8.08 KiB, requests: 16, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: d633b3b2c503ed4571b38ffc13eba84f
passed-as: 'e56f71db3a4654bfa9ef265679d9058b'
scenario-file: '../../scenarios/bugs/report-race.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FAILED
    events: 39
    fingerprint: a4722029b8d45b5693f46da59def5d93
    layers:
      F1: 1d53751b5bc214a1798eba22ff184995
      F2: 6623b7052a23069bceca817349651f70
      F3: 2919ce8af530a3fc18817b40ed9bf06f
      F4: 1d7b0f700c0420eb89b2cb4c96f5ae45
      F5: 2c0a8a99dc147d5445c3b49d035665b2
      F6: 80e75db0acd6cc444c2e7d6484cb2407
    spacing: 16
    points: [
      920baf650b6f5c5a, 21921b37a083f9c4]
metrics:
  events: {values: [39], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [100000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [70501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [29499000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [100000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [0], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [35000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [2], better: lower, tolerance: 1%, gate: true}
  busy: {values: [124499500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [124499500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [8274], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [8274], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [16], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [65000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25196176], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25196176], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [4499500000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [120000000000], better: lower, tolerance: 1%, gate: false}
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
