# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c5-2-coordinator-without-snapshot
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.01194 slot-h, delay: 0.3 min, written: 55.92 KiB, requests: 32, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.01194 slot-h, delay: 0.3 min, written: 55.92 KiB, requests: 32, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.01194 slot-h, delay: 0.3 min, written: 55.92 KiB, requests: 32, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.01194 slot-h, delay: 0.3 min, written: 55.92 KiB, requests: 32, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: dc56a64c7273d05906a684b277088a86
passed-as: 'ee1f06d6b46030a4e2e2e34eb14b126d'
scenario-file: '../../scenarios/upstream/c5-2-coordinator-without-snapshot.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 123
    fingerprint: 5df67f3cfa7636725c8763ecefb04b03
    layers:
      F1: 0583e97a0bb4e65158ec8c4979b0bb81
      F2: 4f5e85d7d771082b8c470badd9ed9312
      F3: 207a5dd3bae3028e81d23dff366f9688
      F4: d4ade583fe97d7fb4df586e140dd06d0
      F5: ceddc4e8f4c0208d14b73dd13cdc19c9
      F6: b155ae17e32f43a695d85355928f483f
    spacing: 16
    points: [
      2a87f6ee316a984f, 8bdb74da316a984f, 2a4c6a23ba80fb4a, b627f47e76724c56,
      36ec39aa76724c56, 46ead8fb8f2e73f8, 198a190428d18a8f]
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
