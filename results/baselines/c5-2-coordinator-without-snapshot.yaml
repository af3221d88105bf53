# SPDX-License-Identifier: GPL-3.0-or-later
version: 8
baseline: c5-2-coordinator-without-snapshot
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.01194 slot-h, delay: 0.3 min, written: 55.92 KiB, requests: 32, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.01194 slot-h, delay: 0.3 min, written: 55.92 KiB, requests: 32, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.01194 slot-h, delay: 0.3 min, written: 55.92 KiB, requests: 32, seeds: 1, model: 18, recoup: '0.14.0'}
scenario: dc56a64c7273d05906a684b277088a86
scenario-file: '../../scenarios/upstream/c5-2-coordinator-without-snapshot.yaml'
not-simulated: []
recoup: '0.14.0'
model: 18
source-digest: '73d966a1b2e186f6'
runs:
  - seed: 1
    state: FINISHED
    events: 123
    fingerprint: f50f9e3b89ce40a75d34569950f51093
    layers:
      F1: 0583e97a0bb4e65158ec8c4979b0bb81
      F2: 92ea6f0a8814896afb7beff1d0749d7b
      F3: e5a4042dbad54fb881f689dbfc349c0d
      F4: d4ade583fe97d7fb4df586e140dd06d0
      F5: 39963b477325a28580d3e99dc7c302e9
      F6: b155ae17e32f43a695d85355928f483f
    spacing: 16
    points: [
      2a87f6ee316a984f, 8bdb74da316a984f, 2a4c6a23ba80fb4a, b627f47e76724c56,
      36ec39aa76724c56, 46ead8fb8f2e73f8, 3a0f7a4328d18a8f]
metrics:
  events: {values: [123], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [53000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [18000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [18000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [12], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [18], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [2], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [11000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [2], better: lower, tolerance: 1%, gate: true}
  busy: {values: [188000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [145000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [43000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [28000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [17], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [57267], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [18], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [6648], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [28169], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [8], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [8], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [32], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [42000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [1000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25281938], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25275048], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3904], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [18874368], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [28000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [5000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
