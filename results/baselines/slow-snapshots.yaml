# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-snapshots
scenario: c8b5c9454efe76e09cff367d56d62010
scenario-file: '../../scenarios/library/slow-snapshots.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1935
    fingerprint: db713d735c27f24f7ddfee57f50f6cca
    layers:
      F1: 15d2a82ade030069ba48d172161d178e
      F2: f06ad971b9be72668a5aa6101942605b
      F3: f62e466179199ee23ce057af128501a8
      F4: 47f753bfe970a8938b34f0eae969c138
      F5: 49799896a32340dee5254970b8899e59
      F6: 3912f8fedba4feed24d584b0e70409a3
    spacing: 64
    points: [
      d0a8a8438c870b9b, 0bfaf8dd54284830, c98829e2fad3d25d, d523cb99ad5c3360,
      d851b08648ac63cf, ee902f49c7afc9dd, 68e5eab95de1909e, e27cf0e194f3bd59,
      3e202f42766a00c8, 077ab357c21e5e3f, 60f1f1f2cdd29d0e, 3ff82a552944f7d6,
      a330e08983da0616, 393ed91c607a66aa, fcf61d1f29ce2bb7, 37e7282cb0e7b4a3,
      af1abb9e26cb5d18, 3c774c899585f72d, d7a09a7f78ab3679, 1ef4a367f05997ff,
      dcc82a2a0d10fc81, bbc925ac9f187571, 6dde5df2b68a0495, 4779cfadd104bdff,
      5157529e481e7b03, 15c224724cb6a2fb, 9fabec9db32eb61a, 30a2949fdc732917,
      0a62600c80c0b455, 0964706561a02363]
  - seed: 3
    state: FINISHED
    events: 1912
    fingerprint: f73a114ba4a5d3b00771bec7628d37c2
    layers:
      F1: 79f6af3f90d98f919d4d137933de2937
      F2: 2ce237dc12a6298b484d60748205d7be
      F3: d8f1c07364acb25947d1cd8c6218085f
      F4: 2a49d215537e81e43f68bda53e37b503
      F5: abc458794813617122148f9d6e1f38c5
      F6: bc0bf484e5f06d477161f619bfaafea0
    spacing: 64
    points: [
      4dad16c4fc6af929, f5d30870e1806342, 4ab353b478866e44, c8a7d406a27c0f6a,
      74fd1cc6f8948155, 810903827f84abb0, 2c071e80a44f4868, 7ca23b2473964e61,
      cb12f4c770e98bbe, 28d52fd90b0685e5, 4408c2bd3d209578, baf2a4d9fb5b0581,
      080fce0c7f35c06f, 35c4ffe6e6f01d43, a6735d46d0049362, e4b0f137f6ac67c7,
      a8c317b9b7d47cad, 2d953bcfde5cf7f9, 75d72b2b2de467eb, 7ecec763881f90ab,
      b478fc6c63d7d4ff, 45c08086afa59b70, 3c50c1e8d9fb5957, 81268251591b16c7,
      95134fc228b15052, 1ec8b17e35ad8b8e, a1b1e78d2390ea66, 65b7c60a42e99bd5,
      6a59417749fadd14]
metrics:
  events: {values: [1935, 1912], better: neither, tolerance: 1%, gate: false}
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
  io-event-store-events: {values: [630, 591], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1127534, 995153], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [243, 231], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [243, 231], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32, 32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1212288, 1212288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [632569, 513605], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [243, 231], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [243, 231], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [270, 259], better: lower, tolerance: 1%, gate: true}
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
