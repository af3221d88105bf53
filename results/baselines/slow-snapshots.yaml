# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-snapshots
scenario: c8b5c9454efe76e09cff367d56d62010
scenario-file: '../../scenarios/library/slow-snapshots.yaml'
not-simulated: []
recoup: '0.8.0'
model: 12
source-digest: '9d4408a00c0acc9b'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.7.0', why: 'Late snapshots expire, and a rejected master withdraws its claim.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
runs:
  - seed: 1
    state: FINISHED
    events: 1945
    fingerprint: 623058c6006312a72fea492269afac58
    layers:
      F1: e80fe185d4dc324cb5ed686dbc329f32
      F2: cad6644cd71cd18b2c28d07d1f2da517
      F3: e2c5d6d925f8521a1636b366cfc4ba82
      F4: fa61c738a337adab6b621c2b3083ebcb
      F5: dcf87346961ae3f31811096ee89b8cdd
      F6: 6ec47f1be4082a9cc72644113751bf09
    spacing: 64
    points: [
      d0a8a8438c870b9b, 0bfaf8dd54284830, c98829e2fad3d25d, fd67c2f5ad5c3360,
      ebaa83d448ac63cf, e7956510c7afc9dd, afa84b315de1909e, b77aea0494f3bd59,
      9b6a659d766a00c8, 4fb5b13ec21e5e3f, d93af665cdd29d0e, 19b64a832944f7d6,
      f51e897d83da0616, b69f0e71607a66aa, 40e6db2929ce2bb7, 9ec1ccd1b0e7b4a3,
      8aa3484b0f85bfe0, b22a7170c1693ecf, 3c5aa0e7de5e0815, 310d86ca8a14a785,
      ca593feefd259eaa, 1aca40aaadbe5b36, 168be04f9cb194f6, dff41d8d0ccbe84b,
      b1d12136f65deed5, a5f156322cfde288, 8521450c1d853df2, e006515ca3ad3447,
      da3439d8d7835306, fbcae5223f0002fd]
  - seed: 3
    state: FINISHED
    events: 1905
    fingerprint: 8f42bdcbcf2cfdb199cd619edf5910b4
    layers:
      F1: 6764228ed177383496cfeb9425a90540
      F2: e68c6c454fd086e5ac0f2c5f8e4260fa
      F3: aeca20b0301bc8dfa755552e99be0430
      F4: 5b8055ae1d60794740f74cbd21951d22
      F5: 23243df0ca997ca7eb712441d90506ec
      F6: d0a3b4911bef5e40164e0b26264f4589
    spacing: 64
    points: [
      4dad16c4fc6af929, 89fe55a4e1806342, 4a44083078866e44, a75d6bc0a27c0f6a,
      c8c59885f8948155, b9a6aaa07f84abb0, 2d6dc2efa44f4868, c289b5e473964e61,
      d2f25b0270e98bbe, a7e698220b0685e5, cdd4f10b3d209578, 7808834efb5b0581,
      1b1edeaa7f35c06f, 835d5e29e6f01d43, ad68c998d0049362, a5f81d8add31c4ef,
      89068835efabab0f, e07ed6f57c267689, a554889ca52dc49e, 038b8be341718ae7,
      66706677ea6e9318, 6997ca0595662ed4, 4f873e842e45313a, c93f370f437ea320,
      740deca46deea0a3, 8b44d997b5684cee, 75cecf17878bc16f, bb2828c973653e5a,
      23fbe4f26793458d]
metrics:
  events: {values: [1945, 1905], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [382312795535, 390175123523], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136, 334996007018], better: lower, tolerance: 1%, gate: false}
  delay: {values: [56776175399, 55179116505], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [56776175399, 55179116505], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355, 355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [413, 410], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [35, 32], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1, 1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18549290006, 20360807856], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [35, 32], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7944019054298, 7947168889574], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117, 7121774084817], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [900119132181, 825394804757], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [232094913378, 281001518425], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [621, 588], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1114437, 992310], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [241, 228], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [241, 228], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [36, 32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1336384, 1212288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [632569, 513605], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [241, 228], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [241, 228], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [269, 256], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [363755087944, 369803681026], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [32277807, 778357585], better: lower, tolerance: 1%, gate: true}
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
