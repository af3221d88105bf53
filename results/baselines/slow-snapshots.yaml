# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: slow-snapshots
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2397 slot-h, delay: 0.933 min, written: 1036 KiB, requests: 179, seeds: 2, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2397 slot-h, delay: 0.933 min, written: 1036 KiB, requests: 179, seeds: 2, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2397 slot-h, delay: 0.933 min, written: 1036 KiB, requests: 179, seeds: 2, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2397 slot-h, delay: 0.933 min, written: 1036 KiB, requests: 179, seeds: 2, model: 20, recoup: '0.16.0'}
scenario: c8b5c9454efe76e09cff367d56d62010
passed-as: '4076d7228632f4d3c352460db23bdf9b'
scenario-file: '../../scenarios/library/slow-snapshots.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1766
    fingerprint: 7ce5f7904ff643394d028d05436f6411
    layers:
      F1: 8092f76100e0c06aa56f2e9c2dda2364
      F2: 840187afd4261849f9dae6285c80baf3
      F3: 4570752b0c315f757b559a0c2e60cc1f
      F4: 9a976ce7c6a8b1bf68b49e3f91d41591
      F5: 95b0d01b3cb8f0d19ab87c8cb6fb6d82
      F6: cc6e7f366f9c4e5746ee0fc4ba8d74f6
    spacing: 64
    points: [
      2812d5a597610e8e, 6eabd57e66f5b228, a43fad83567e862a, 88821a8e3de3164b,
      a03ebf74ff896748, 916eb4232aac91b5, 9d4c3393a7040053, 89acb9591d5b4117,
      a1598edd431ef002, 0721036d781e2238, c51589fd393cf0e2, e956e4d0fcb347e0,
      196e3c36cbaddc27, 96de739bd3f8ae4b, 7a93c72b20918112, b13d4336fa8a680c,
      762625acddfae312, b3e16ae1046d8c97, d513450380ff32db, 8241033a673fcba8,
      6ad636c7838013bf, 17d5217c0b755d55, 0c9c2977cc5bfa8d, 2341bec00841a717,
      2c941f1a958821a5, 383693052dbd7a31, d8ac65d841e5dcfa]
  - seed: 3
    state: FINISHED
    events: 1732
    fingerprint: 553b4970d650c5f3463d55a5e5a2331e
    layers:
      F1: 079732f3a7348a8b6d781d9f26917be8
      F2: 599b38fe7aca92e6dd4429c6a78d7531
      F3: 3c22fae81c982242a2b254af169ef3b2
      F4: 654acb0296bb38efa78c63625c4aa671
      F5: afcca99b59ac2e8bafdf8f96560d9c1f
      F6: 657c97b76f298019f5a2289e9cc08011
    spacing: 64
    points: [
      4dad16c4fc6af929, 536150bf77ee737c, 7359faac2faffcb7, 810ec47ecf47d802,
      30028f79798d0c6e, e42d772c58601922, 42f90a2cff7215e8, debe4507802c3bfc,
      a2abac86e9134373, 7469f9b3826c5909, b4761113fcad8276, b88b49e071892068,
      d570bfa571168869, 2293066892139cdf, ef99e9afa4393466, 8191618a2810a00a,
      dc6bd640c08c1231, e836fdceb54df76e, 750100fb16d04183, 76a2f8a21b93b41e,
      697c12d07d6645d9, aaed0e7982a0b477, 4c9d6d49ddeb2abe, c488322c602dbaf5,
      709209b122b62997, c11b53d57b04df6c, 40cff71612c99f59]
metrics:
  events: {values: [1766, 1732], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [382313638869, 390175113288], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136, 334996007018], better: lower, tolerance: 1%, gate: false}
  delay: {values: [56777018733, 55179106270], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [56777018733, 55179106270], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355, 355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [413, 410], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [35, 32], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1, 1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18550133340, 20360797621], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [35, 32], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7944019054298, 7947168889574], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117, 7121774084817], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [900119132181, 825394804757], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [232094913378, 281001518425], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [630, 590], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1127534, 994884], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [160, 143], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [160, 143], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32, 32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1212288, 1212288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [632569, 513605], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [160, 143], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [160, 143], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [187, 171], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [363755087944, 369803681026], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [33121141, 778347350], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [275775488, 283115520], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [236472596309, 188095099563], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [231273280158, 250349752668], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [432373255714, 386949952526], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
