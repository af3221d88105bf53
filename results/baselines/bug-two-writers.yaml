# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-two-writers
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.007083 slot-h, delay: 0.5168 min, written: 10.27 KiB, requests: 16, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.007083 slot-h, delay: 0.5168 min, written: 10.27 KiB, requests: 16, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.007083 slot-h, delay: 0.5168 min, written: 10.27 KiB, requests: 16, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.007083 slot-h, delay: 0.5168 min, written: 10.27 KiB, requests: 16, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: b3cef3c3ca718ae850e798ec98a19f4f
passed-as: '86ae7857e72d33ab51c22881026df384'
scenario-file: '../../scenarios/bugs/two-writers.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 38
    fingerprint: c059e2d092c20416ffeae9707a5dedfc
    layers:
      F1: 0e5dc6b364944346e3cc02dbb76d2278
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: 547caae7fbd661551a2ee2043e4e2159
      F4: 02125a765e57525c8a837813314bec93
      F5: 2cea06347fb44be4fa995089bdaac441
      F6: cecb80574a9ac738dcb9fc4c20e06dbc
    spacing: 16
    points: [
      a2c5e34b09ab2021, 6eb13bf48239ab0f]
metrics:
  events: {values: [38], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [81511000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [50501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31010000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31010000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [4], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [5010000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1], better: lower, tolerance: 1%, gate: true}
  busy: {values: [75499500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [50000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [25499500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [10517], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [506], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [16], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [76511000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25182208], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25182208], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [499500000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
