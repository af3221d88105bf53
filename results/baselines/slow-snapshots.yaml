# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-snapshots
scenario: c8b5c9454efe76e09cff367d56d62010
scenario-file: '../../scenarios/library/slow-snapshots.yaml'
not-simulated: []
recoup: '0.8.0'
model: 12
source-digest: '591f81d4e55569d5'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.7.0', why: 'Late snapshots expire, and a rejected master withdraws its claim.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
runs:
  - seed: 1
    state: FINISHED
    events: 1930
    fingerprint: faa73c05ab1156983ddad9d7846a6387
    layers:
      F1: 1bc779d75fde685c6d29203ef859ab7c
      F2: 3dac4c999d6e0cc67a3d16a970902bba
      F3: de22bee8ad545ffc65de90ce5e403ed9
      F4: e29d7dc1f566e74c41820e1deaaab712
      F5: 4975f314e2c46cbee47c9b9092ef51f3
      F6: 8fb62fc83b1b38e0b12f853ba21f0384
    spacing: 64
    points: [
      d0a8a8438c870b9b, 0bfaf8dd54284830, c98829e2fad3d25d, fd67c2f5ad5c3360,
      ebaa83d448ac63cf, e7956510c7afc9dd, afa84b315de1909e, b77aea0494f3bd59,
      9b6a659d766a00c8, 4fb5b13ec21e5e3f, d93af665cdd29d0e, 19b64a832944f7d6,
      f51e897d83da0616, b69f0e71607a66aa, 40e6db2929ce2bb7, 9ec1ccd1b0e7b4a3,
      3226fd2c83029152, 93e0a9cdf3397ae9, 4abef51c2df19692, 0862951f655e6a79,
      73dbac35057f9094, 910f02773842bf26, 3857bfa8ea53c927, 1f3e47c46a0f3ed9,
      cfc624b0d23d3c89, ea7bce2ab8888d42, 89752647dac06992, ae4d9027534e46d9,
      21ff96e46a5eef02, 597ea5822c8ea0f3]
  - seed: 3
    state: FINISHED
    events: 1909
    fingerprint: 13f081ff48f0134766e0aabbc608409a
    layers:
      F1: 099fb8897d33758eca9a26ab974cab5b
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
      1b1edeaa7f35c06f, 835d5e29e6f01d43, ad68c998d0049362, a5f81d8ad7dd097c,
      fa43efe1f28f663a, ea109ac466ca1a18, c45b4c2f855e8abf, 5ec1d6ec22365950,
      830e0a5041a6c867, 1b5d86360fae0117, b9f48d199b009b10, 4b81eae24e0f4220,
      b794370162d8e758, 4181336805e57b8a, c57afc3473260a85, b24bf33cad03433b,
      eba7ea0f8c3be71b]
metrics:
  events: {values: [1930, 1909], better: neither, tolerance: 1%, gate: false}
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
  io-event-store-appends: {values: [243, 230], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [243, 230], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [34, 32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1216384, 1212288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [632569, 513605], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [243, 230], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [243, 230], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [271, 258], better: lower, tolerance: 1%, gate: true}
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
