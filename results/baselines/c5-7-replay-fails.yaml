# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c5-7-replay-fails
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.02083 slot-h, delay: 0.4167 min, written: 64.05 KiB, requests: 30, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.02083 slot-h, delay: 0.4167 min, written: 64.05 KiB, requests: 30, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.02083 slot-h, delay: 0.4167 min, written: 64.05 KiB, requests: 30, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Model 20: restarts, failed recoveries and failed flushes follow the replay on Flink.', bad-runs: 0%, lost-work: 0.02083 slot-h, delay: 0.4167 min, written: 64.69 KiB, requests: 30, seeds: 1, model: 20, recoup: '0.16.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.02083 slot-h, delay: 0.4167 min, written: 64.69 KiB, requests: 30, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: a14a49cc394995b77de490ac23933890
passed-as: 'ec4af231061b78d6160140f088a0ca35'
scenario-file: '../../scenarios/upstream/c5-7-replay-fails.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 112
    fingerprint: 6b06a6ccd9a394d83d67eb88db707a37
    layers:
      F1: 125cfe991c9b31c33ae93ef7dceb7896
      F2: 4f5e85d7d771082b8c470badd9ed9312
      F3: 4832add287a8071316d2b41de96b506a
      F4: 800e6471c6a26564992d4c1e3968993f
      F5: 9f6e5ebd5eae62df59b2e3352adc3057
      F6: e4fb2143f3979f5f386870edb77b806a
    spacing: 16
    points: [
      2a87f6ee316a984f, 8a3740f09eea077b, b54babf21b6a1470, c2841b9db00a4c2d,
      133dad50b00a4c2d, bc85da9de898e2ca, c29756b066bf6c4f]
metrics:
  events: {values: [112], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [60000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [25000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [12], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [22], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [235000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [160000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [75000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [23], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [66243], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [4432], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [30], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [50000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25278818], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25264128], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [18874368], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [50000000000], better: lower, tolerance: 1%, gate: false}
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
