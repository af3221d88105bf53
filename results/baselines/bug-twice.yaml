# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-twice
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.009094 slot-h, delay: 0.7335 min, written: 20.05 KiB, requests: 29, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.009094 slot-h, delay: 0.7335 min, written: 20.05 KiB, requests: 29, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.009094 slot-h, delay: 0.7335 min, written: 20.05 KiB, requests: 29, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.009094 slot-h, delay: 0.7335 min, written: 20.05 KiB, requests: 29, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 692aa1a1a076acc8976bb02f214d823f
passed-as: '4c143a147659a3bb9e9b158a6c4bf753'
scenario-file: '../../scenarios/bugs/twice.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 73
    fingerprint: 13df042f8d4cf59d73fbec005f57da10
    layers:
      F1: d478a747590b01f79138ef4ea787129a
      F2: e0df3d7ff56eb08dcf16bc006750fb5c
      F3: 03f064af64943e8bde4f9ad81be59dd0
      F4: 33cdef2a645922d671fb7c012480e2bc
      F5: 887e9d9dd6fb41fe221f37330894b737
      F6: 54137a5db0a7d9a4b0e17eb057a9db09
    spacing: 16
    points: [
      52e758a2030b0aa6, b832fd66f08f36b0, ebf37ec0a613cf1f, ac36941c873c7101]
metrics:
  events: {values: [73], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [74761500000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [30751500000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [44010000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [44010000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [3], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [8], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [4], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10020000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [3], better: lower, tolerance: 1%, gate: true}
  busy: {values: [62738500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [30000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [32738500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [8001000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [20528], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [17697], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [29], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [64761500000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25190400], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25190400], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [2738500000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [30000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
