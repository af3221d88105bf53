# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-snapshots
scenario: 338d7ebd596ba0656e06680405cd0aa6
scenario-file: '../../scenarios/library/slow-snapshots.yaml'
not-simulated: []
recoup: '0.8.0'
model: 11
source-digest: 'a4f15bb669e95ebd'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.7.0', why: 'Late snapshots expire, and a rejected master withdraws its claim.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1938
    fingerprint: c8ca2d86e0838c99ecdabbd90f648861
    layers:
      F1: 9716b8ca765e8a3ac012734a72511116
      F2: 6efbc35fcbe51089f8c4649b0d38c596
      F3: 0c65dd3a9f6aa09daccd72ca4698bddd
      F4: d060d26fd04b9926b2912c1dccc80507
      F5: 95b324aabf47c6ba528381d3231d8d12
      F6: 4838673e2caa8b9bc1a153383b17d879
    spacing: 64
    points: [
      58a0aca08c870b9b, 55df9f7354284830, d74ec650fad3d25d, 54702246cf81ecb3,
      18ccec8b5945fde3, 9c8116caf7109a04, 9052d7a19e408a57, f8ad33062c0d07a4,
      8621192209aa6b1f, ad160dc6c3d49409, c32687de67cc53a0, 21b7d1612dea2082,
      c4df2496c3bccf83, 4ce869b9daaf32a4, e12fdf6bc031e9a2, 7087135a24f7695b,
      f36213b882fd72f6, 28c3d3a0ea214d6d, dd3bf8a2c7b67ba8, fcd6726da4b96328,
      e25130ebee47bc9d, 0b19b34d666c7e3b, 1c8cfa93da170c06, 5aa6546011c9c754,
      560f6ac5b3722d5e, 82c3973b772e7250, 5413d3a3c6d217a0, 09d0cb5168fc6670,
      66d1b8377ceec58a, fd09f4944d330ad9]
  - seed: 3
    state: FINISHED
    events: 1908
    fingerprint: ba4d4f861b6256971a7f0b625081020d
    layers:
      F1: 5c606790c00b3560a1630416c9d1f746
      F2: 2b045dad53fb895b826a2d3bc54a04c2
      F3: 3137f097cfb91078d612f12ca61fd37d
      F4: 013f97ed402ff28e56f63fe0c8e5a0ba
      F5: 8070d0c1fcd0db1505f9cc9d2fb5133b
      F6: e218774c4323c7c47e4cff906505a4c9
    spacing: 64
    points: [
      4dad16c4fc6af929, 89fe55a4e1806342, a792926dc374f4af, d0f42c2fed0df07e,
      7d9acd4fdc90fba0, 3bdc3d43fb4ccbd1, 612350bc5d0a7cb9, d7e0ab66b01d0745,
      55971d649354b63e, 2c4d4309616e8383, 4b9d0fd5e4f6ac8f, bf50dbf21b8425df,
      bca1e506ed1ea92c, 12413e1bc9751ec3, d64fbe1de64aecf6, 509bd260e3864793,
      c7a45274e431500d, a56bf50a02d567b3, 43b670bf18525338, 1deff66c3eed6c04,
      95450b6360185650, 1387f7f8cdc09e2e, 1d439d319f6801ca, e40fdb62ed305188,
      0a4f5b7414ebcb21, 57cb81f78c5616cf, 3af3b4519aa93d29, fc85e851cb610c78,
      f71234f1fa001b42]
metrics:
  events: {values: [1938, 1908], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [382312791548, 390176200990], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136, 334996007018], better: lower, tolerance: 1%, gate: false}
  delay: {values: [56776171412, 55180193972], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [56776171412, 55180193972], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355, 355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [413, 410], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [35, 32], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1, 1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18549286019, 20361885323], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [35, 32], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7944019054298, 7947168889574], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117, 7121774084817], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [900119132181, 825394804757], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [232094901417, 281004912343], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [610, 613], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1359313, 1359903], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [243, 230], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [243, 230], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [34, 34], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1092288, 1212288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [632151, 632231], better: lower, tolerance: 1%, gate: false}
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
  protection-unprotected: {values: [32273820, 779435052], better: lower, tolerance: 1%, gate: true}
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
