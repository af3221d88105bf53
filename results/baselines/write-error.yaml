# SPDX-License-Identifier: GPL-3.0-or-later
version: 8
baseline: write-error
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 733.7 KiB, requests: 31, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 733.7 KiB, requests: 31, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 733.7 KiB, requests: 31, seeds: 1, model: 18, recoup: '0.14.0'}
scenario: a65058051d86150813478856fd2387b6
scenario-file: '../../scenarios/write-error.yaml'
not-simulated: []
recoup: '0.14.0'
model: 18
source-digest: '73d966a1b2e186f6'
runs:
  - seed: 1
    state: FINISHED
    events: 1953
    fingerprint: 5270d0fd9649718583fa7ee4b90bd3d1
    layers:
      F1: eb3b78a62b8c18af3c9570dda9f27899
      F2: 18bf7d0b996f4dbae014ef2edee849b5
      F3: 6f5d4fc5121a1abb02b0a16687316b35
      F4: 2ac69c621b35b1347478f0c50258a4c8
      F5: c4ca09ef5219941b549dc4c9cdbdb064
      F6: caa24a6f5eaf86b99cacaf4f5e997d76
    spacing: 64
    points: [
      7fbdb20959fddb26, 08e7748ed607f664, 0997610dd607f664, 3885086cd607f664,
      6535559dd607f664, 83434005d607f664, 905542f2d607f664, 2db066d1d607f664,
      7a0136a1d607f664, edc53e7ed607f664, 4a49d1abd607f664, 98b3106ad607f664,
      ff74c9f4d607f664, afbc013ec0e8fe7e, c52cde289bf996f5, f4bc5cac9bf996f5,
      332aff2b9bf996f5, 6621b8809bf996f5, bb7f054a9bf996f5, e8f22f119bf996f5,
      275ed0249bf996f5, e908e8619bf996f5, e7b01b359bf996f5, 113cd68de46e316e,
      f3e030c2e46e316e, c503316ae46e316e, 0d81a9aae46e316e, 16d594a4c83e3b68,
      9305ce99a968ab57, 113634dd5816a5a0]
metrics:
  events: {values: [1953], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [141428905810], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [82398910569], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [82398910569], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [88], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39344078437], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [88], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3441057242554], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1631627495715], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [751302], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [19], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [654192], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [8056], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [19], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [19], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [31], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [60038164801], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [42061029575], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27358540], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1234803095], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [1123925965283], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
