# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c5-1-sources-finished
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.006944 slot-h, delay: 0.25 min, written: 43.86 KiB, requests: 21, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.006944 slot-h, delay: 0.25 min, written: 43.86 KiB, requests: 21, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.006944 slot-h, delay: 0.25 min, written: 43.86 KiB, requests: 21, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.006944 slot-h, delay: 0.25 min, written: 43.86 KiB, requests: 21, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9579be2102c151f55417d2f4df538b78
passed-as: '7fce242c1ed2731911d74d9635d139df'
scenario-file: '../../scenarios/upstream/c5-1-sources-finished.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 93
    fingerprint: 933634c302902452b53f16c271280e53
    layers:
      F1: 2f37a994d39afe9940dff38f29485949
      F2: 4f5e85d7d771082b8c470badd9ed9312
      F3: 25250b2216100d17f35032fb06003a3a
      F4: c15c8175fd18492973ccc51856102bd7
      F5: 945d5265c292a2ee7a5a8bfc8307fea6
      F6: 34fb2367486e78e32aa3c802ef858624
    spacing: 16
    points: [
      2a87f6ee316a984f, 8a3740f09eea077b, 447b811cd54c620a, 50459c47d54c620a,
      4f9b1adccf3fa516]
metrics:
  events: {values: [93], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [50000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [15000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [15000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [12], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [17], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [185000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [160000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [25000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [15], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [44917], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [2216], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [20755], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [21], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [40000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25278818], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25264264], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [12582912], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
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
