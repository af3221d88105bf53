# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c5-5-everything-finished
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.0005556 slot-h, delay: 0.2 min, written: 48.11 KiB, requests: 29, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.0005556 slot-h, delay: 0.2 min, written: 48.11 KiB, requests: 29, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.0005556 slot-h, delay: 0.2 min, written: 48.11 KiB, requests: 29, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.0005556 slot-h, delay: 0.2 min, written: 48.11 KiB, requests: 29, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 4870855e46bccc212d1624b0a8b90a32
passed-as: 'da6debc02952fd8c1b6bccf5ea2013b8'
scenario-file: '../../scenarios/upstream/c5-5-everything-finished.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 95
    fingerprint: 8c3c849028ffb94511479ff04d2b8680
    layers:
      F1: 100b3d913111a591be64a5c6f50e597e
      F2: b59a8abf0f407d1dd492d89aacfec736
      F3: e5d7c2a262593a411a197a86874b645f
      F4: 3f9bb0b4107b6e3b609e6b58829231cd
      F5: 27e76aa37b5ea398173b90aafb0d6306
      F6: 49a5bad679a0e19621e37afaa189ee13
    spacing: 16
    points: [
      2a87f6ee316a984f, 8a3740f09eea077b, 070966caf732db2f, 5b40218b18ef7e71,
      bcf7f2a5c4016fa3]
metrics:
  events: {values: [95], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [52000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [40000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [12000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [12000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [13], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [14], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [167000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [165000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [2000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [3000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [17], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [49268], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [2216], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [45931], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [6], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [6], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [29], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [42000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25288141], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25288141], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [12582912], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [2000000000], better: lower, tolerance: 1%, gate: false}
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
