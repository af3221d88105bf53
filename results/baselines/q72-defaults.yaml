# SPDX-License-Identifier: GPL-3.0-or-later
version: 8
baseline: q72-defaults
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.8538 min, written: 5116 KiB, requests: 100, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.8538 min, written: 5116 KiB, requests: 100, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.8538 min, written: 5116 KiB, requests: 100, seeds: 1, model: 18, recoup: '0.14.0'}
scenario: d1e7b62870165d884314bf29f70c9388
scenario-file: '../../scenarios/tpcds/q72-defaults.yaml'
not-simulated: []
recoup: '0.14.0'
model: 18
source-digest: '73d966a1b2e186f6'
runs:
  - seed: 1
    state: FINISHED
    events: 6950
    fingerprint: 7610d831dd124ffe7e0a5a060c6a6cb2
    layers:
      F1: 8518cc8ec6597c1e977c19ec3d06eb93
      F2: 43107625fadaf7e696464c3f61329812
      F3: 426f58f1811d9ec124e998cf0a1dcfc1
      F4: e090104486312c4717cc21f04f1e14ec
      F5: 2f8c217c26e1efa43fddd022a62b3547
      F6: cb614c73d7eb83a12592c0c7fe530809
    spacing: 256
    points: [
      8a7ca95c3f5654e0, 6aa38687b93e0597, ef6a38d7b93e0597, 7f8d11dd1afe4e56,
      b2dcb8f01afe4e56, aa18b55f1afe4e56, 983d1c711afe4e56, f0215fa21afe4e56,
      4838bf67c808af43, ed412560f58e4992, e26491b3f58e4992, ea56a0a28d282f31,
      d21e432d7f4f0c3e, 3dd31aff66ef8146, 7b828ac5f6f1442d, 00dc7f75f4ebbc04,
      79dac3b3fdc5374c, 7f653e6bfdc5374c, 865763cefdc5374c, d8c55ee936530505,
      3f6708d68a35451d, 410671d84ec5ddb6, e7c3235437316d2b, da4acc3242708480,
      cef07208fb9f6aa3, 15c9ff2888ca2232, 73f83614cd10111f]
metrics:
  events: {values: [6950], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [122468515448], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [71237644595], better: lower, tolerance: 1%, gate: false}
  delay: {values: [51230870853], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [51230870853], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1441], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [1569], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39734064196], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [9587479469999], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7913608412737], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1673871057262], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [2118797253226], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [1459], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [5239082], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [36], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [223592], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [3992298], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [32], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [32], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [100], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [82731528048], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [407275966], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40131141], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [39560781], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [357371], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2542870541], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [1673871057262], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
