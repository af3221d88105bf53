# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c6-3-workers-not-on-time
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.03333 slot-h, delay: 0.4167 min, written: 214.1 KiB, requests: 19, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.03333 slot-h, delay: 0.4167 min, written: 214.1 KiB, requests: 19, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.03333 slot-h, delay: 0.4167 min, written: 214.1 KiB, requests: 19, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.03333 slot-h, delay: 0.4167 min, written: 214.1 KiB, requests: 19, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: e22e7860aa6f6a1d360abd4bf61a15ec
passed-as: '1e4f49d253ec0a8f113df8112beea75f'
scenario-file: '../../scenarios/upstream/c6-3-workers-not-on-time.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 147
    fingerprint: 3330b6380c585b28d8e7b817ee52a27e
    layers:
      F1: ffb376887d55ee1e3ba668119b243397
      F2: 022a25dda27a33d45e3f94e87ca0d8cb
      F3: bf86736b5c1f9adac67858d5dcf7939f
      F4: e70a678b0818c956ae9a76ee683b1556
      F5: 09a1d88e6e98655aa327c181e7f8774d
      F6: e3d3f5360c5450a6c7e53d8742b51428
    spacing: 16
    points: [
      39b86a12436cda76, c23e4aa9436cda76, 88d409eafccaed0e, 51a9cf061422e843,
      480e7f4c35533116, 24f7daa1fd1c0da2, 0d7d71b699fbf84b, 2620dcd96227feea,
      1f8ed06a9667a1d6]
metrics:
  events: {values: [147], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [55006144000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [30002000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [25004144000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [25004144000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [16], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [32], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [8], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10003784000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [8], better: lower, tolerance: 1%, gate: true}
  busy: {values: [359992000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [240000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [119992000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [56008000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [26], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [219219], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [134592], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [97163], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [19], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [45006144000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25472076], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25472076], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [4194304], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [39992000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [80000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
