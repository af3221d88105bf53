# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-snapshots
scenario: c8b5c9454efe76e09cff367d56d62010
scenario-file: '../../scenarios/library/slow-snapshots.yaml'
not-simulated: []
recoup: '0.8.0'
model: 12
source-digest: '02b2ed417d7a31a2'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.7.0', why: 'Late snapshots expire, and a rejected master withdraws its claim.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
runs:
  - seed: 1
    state: FINISHED
    events: 1934
    fingerprint: 83317e541b77900688a97d1f8d372d49
    layers:
      F1: 06cedb0f27d91e14a5164687e20a18fa
      F2: 2ed96ada04fbbdf8eac6bc44c85ddf8b
      F3: c5b20aa1b855b62cf272a9df006d1c8c
      F4: 63d3808dfdf20b06216318323f217e88
      F5: 4975f314e2c46cbee47c9b9092ef51f3
      F6: 8fb62fc83b1b38e0b12f853ba21f0384
    spacing: 64
    points: [
      d0a8a8438c870b9b, 0bfaf8dd54284830, c98829e2fad3d25d, fd67c2f5ad5c3360,
      ebaa83d448ac63cf, e7956510c7afc9dd, afa84b315de1909e, b77aea0494f3bd59,
      9b6a659d766a00c8, 4fb5b13ec21e5e3f, d93af665cdd29d0e, 19b64a832944f7d6,
      f51e897d83da0616, b69f0e71607a66aa, 40e6db2929ce2bb7, 40d64589b0e7b4a3,
      ff27d3f588d35f6d, dd548e75d38fc0d3, 03f8f48cb72c874f, bc94acd9a45cb825,
      8512f426c1b36689, 07f08ccf3b4682b6, 44d5be6dcf0d8a22, 3ad4c1ca60f9f32a,
      7845cc5903ccb691, 76c918d40b47f7cb, 6c77778986fc17a6, be538ac614e5c68e,
      02b08b3d1a50c746, 2de0344114917122]
  - seed: 3
    state: FINISHED
    events: 1911
    fingerprint: ec4f8248d4f2ae45e57b4479b8c32fb8
    layers:
      F1: 5a9696328e3118f24de895f8229e8b0a
      F2: 2b045dad53fb895b826a2d3bc54a04c2
      F3: 66cfeeb50d713ead4eaea4f68e10b139
      F4: 1c29081a268a52c1b7b2fd6f00e8c78f
      F5: 0085daf5ee780e2a7bf387bbcad189b0
      F6: 34926b7f30b474a095acd9f5ba20481a
    spacing: 64
    points: [
      4dad16c4fc6af929, 89fe55a4e1806342, 4a44083078866e44, a75d6bc0a27c0f6a,
      c8c59885f8948155, b9a6aaa07f84abb0, 2d6dc2efa44f4868, c289b5e473964e61,
      d2f25b0270e98bbe, a7e698220b0685e5, cdd4f10b3d209578, 7808834efb5b0581,
      1b1edeaa7f35c06f, 835d5e29e6f01d43, ad68c998d0049362, a73be730c904eb1a,
      0c5b4431f28f663a, 22e29705821f373b, 17fa7e875820bb81, 4793394e8d2bb432,
      54141cc341a6c867, ec34774b8f444bff, 7d4091109a792528, 2ec4e0e64e0f4220,
      d72c6a2cb0133f5e, 94d85db3fac1f74e, f01324512a85eb56, e7758436ad03433b,
      23e752908c3be71b]
metrics:
  events: {values: [1934, 1911], better: neither, tolerance: 1%, gate: false}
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
  io-event-store-events: {values: [633, 590], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1128329, 994896], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [244, 230], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [244, 230], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [34, 32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1216384, 1212288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [632569, 513605], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [244, 230], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [244, 230], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [272, 258], better: lower, tolerance: 1%, gate: true}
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
