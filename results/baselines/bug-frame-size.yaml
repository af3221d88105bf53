# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-frame-size
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.8333 min, written: 11.34 KiB, requests: 24, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.8333 min, written: 11.34 KiB, requests: 24, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.8333 min, written: 11.34 KiB, requests: 24, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.004028 slot-h, delay: 0.8333 min, written: 11.34 KiB, requests: 24, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: dd9b024053fc22698a83f5e0e81d3759
passed-as: '27b4c113552c9b7e33062bffe1247b7d'
scenario-file: '../../scenarios/bugs/frame-size.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 46
    fingerprint: c7e08d858f776c9a71eba4eaf1fb70c0
    layers:
      F1: 4c6d7c6bbec5418dd63593373f9888e0
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: d9531e8037874a0075dc28c055556e69
      F4: d37623f1869d4826f1a2fc0c7957e0b1
      F5: 3bc46c1921d267f7ae0d66579ad31486
      F6: 9d3254bd88d5c8670c990f1fe7fc9320
    spacing: 16
    points: [
      0ccd13962251848d, 140766ce9e3c6a1d]
metrics:
  events: {values: [46], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [70501000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [20501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [50000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [50000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [4], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [35000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1], better: lower, tolerance: 1%, gate: true}
  busy: {values: [34499500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [20000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [14499500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [11611], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4937], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [24], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [35501000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25444577], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25182208], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [265024], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2097152], better: lower, tolerance: 1%, gate: false}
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
  lost-work.worker-late: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
