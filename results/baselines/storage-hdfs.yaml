# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: storage-hdfs
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1264 slot-h, delay: 1.022 min, written: 758.9 KiB, requests: 34, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1264 slot-h, delay: 1.022 min, written: 758.9 KiB, requests: 34, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1264 slot-h, delay: 1.022 min, written: 758.9 KiB, requests: 34, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1264 slot-h, delay: 1.022 min, written: 758.9 KiB, requests: 34, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 2e0ea176cc3dd47fc1c73447a51c0a3b
passed-as: '2588f46e4c7afbce71aa84bd9042ef02'
scenario-file: '../../scenarios/storage-hdfs.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1141
    fingerprint: cad14addfe17e29d5ac977e30df10e2b
    layers:
      F1: 45f86c9eee68d453046464d8a6581643
      F2: 5d5dff818e4a0627e0b21dad06354683
      F3: d8470cadfd7847d3eae7a17e105c9d8f
      F4: f8a96c2d0bb96c8a2277ef7009fdc52f
      F5: 7f98c97a74df6c96d7a7f3420959586e
      F6: a9ac0dfca6af86ea53fc140ca80f0573
    spacing: 64
    points: [
      7fbdb20959fddb26, 2822e04b1f61b91d, 4d9a5c621f61b91d, 46770e7f1f61b91d,
      bb8d0aec1f61b91d, 3af530001f61b91d, 96a0738e1f61b91d, 29079e321f61b91d,
      9ce5ca9c1f61b91d, c4697b79d8d8a908, 428c6271d8d8a908, e3b0bad2d8d8a908,
      0e519872b9913141, 47efb3eb265c77f1, e594b15fc1675856, 81ca912c38f30dd3,
      800157145ba00cb7]
metrics:
  events: {values: [1141], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [120334602115], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [61304606874], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [61304606874], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [150], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [12], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39361686802], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [12], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2264493214192], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [455063467353], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [20390390775], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [143], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [777128], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [21], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [21], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [13], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [679188], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [21], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [21], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [34], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [80969992109], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [34898572], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [216929200720], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [64098044807], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [174036221826], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
