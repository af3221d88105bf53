# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-output-format
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.00125 slot-h, delay: 0.1627 min, written: 7.012 KiB, requests: 14, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.00125 slot-h, delay: 0.1627 min, written: 7.012 KiB, requests: 14, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.00125 slot-h, delay: 0.1627 min, written: 7.012 KiB, requests: 14, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.00125 slot-h, delay: 0.1627 min, written: 7.012 KiB, requests: 14, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: df917f854ff44a56f13cf20809a6cf76
passed-as: '76f32379b2289e1ad32775c09b68f232'
scenario-file: '../../scenarios/bugs/output-format.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 28
    fingerprint: 4e523cc5da5e06cddde816a175174a3e
    layers:
      F1: cc12137dcd3adbe14edbeaeea7ee4066
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: c8801489ecf09dd127717b5e8b80f86a
      F4: 5f1f1e67573fca3e1c8f3e58f1424420
      F5: ed2c78f9cfd5bc850cedb71a2e1e3a5d
      F6: 635e34ce4ebad80f1bcd15ddf9809dc9
    spacing: 16
    points: [
      02c022a74034d496]
metrics:
  events: {values: [28], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [30260500000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [20501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [9759500000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [9759500000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [1], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [5010000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [24499500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [20000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [4499500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [7180], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [1], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [3843], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [14], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [25260500000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25182208], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25182208], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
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
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
