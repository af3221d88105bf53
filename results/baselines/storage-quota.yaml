# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: storage-quota
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 0.9786 min, written: 13080 KiB, requests: 31, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 0.9786 min, written: 13080 KiB, requests: 31, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 0.9786 min, written: 13080 KiB, requests: 31, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Model 20: restarts, failed recoveries and failed flushes follow the replay on Flink.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 0.9786 min, written: 13080 KiB, requests: 30, seeds: 1, model: 20, recoup: '0.16.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 0.9786 min, written: 13080 KiB, requests: 30, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: b41b6f719d5a0c65f471246a6f52bb2f
passed-as: '651c730bdb5813c6f71164add28f90ef'
scenario-file: '../../scenarios/storage-quota.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1387
    fingerprint: 6af551f8a69d9fe09261bb82b63f62fd
    layers:
      F1: 96fe888da44ec4c62a8880e4e15b52f5
      F2: 4f7cae8dc35348d769ee826c90d1a8ed
      F3: 055e515a563ff2c1a0838b6448e70d4d
      F4: 002aea881647dc439e3df1b15ad22e5b
      F5: c5a66adeca5a8dcf6edddf59a4a3fde3
      F6: ce67c148c5fbee13e8f7a8c037d6ebe3
    spacing: 64
    points: [
      7fbdb20959fddb26, 2822e04b1f61b91d, 4d9a5c621f61b91d, 46770e7f1f61b91d,
      bb8d0aec1f61b91d, 3af530001f61b91d, 96a0738e1f61b91d, 29079e321f61b91d,
      21288ead027a63bb, 37c850d8e00227e7, ac46f24c963211b6, 346f347c8636d938,
      745542ec4f46824d, 251ca4140512d76f, c4b9558372dfe7ef, 50efec877b126120,
      a6fc5c02275ab96f, 3a8f598c92919556, a4e69073a752b2f4, b0fac2003ef78f41,
      6507a6103ef78f41]
metrics:
  events: {values: [1387], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [117745045949], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [58715050708], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [58715050708], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [20], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39538679989], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [20], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2517208424689], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809430633147], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [707777791542], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [87], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13394236], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [19], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [219], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [13083840], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [13367628], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [19], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [19], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [30], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [56795474996], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [21619859519], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40141560], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [39596800], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [300829682574], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [28420694588], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
