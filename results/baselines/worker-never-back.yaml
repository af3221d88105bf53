# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: worker-never-back
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2024 slot-h, delay: 1.826 min, written: 1104 KiB, requests: 42, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2024 slot-h, delay: 1.826 min, written: 1104 KiB, requests: 42, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2024 slot-h, delay: 1.826 min, written: 1104 KiB, requests: 42, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2024 slot-h, delay: 1.826 min, written: 1104 KiB, requests: 42, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 454c3bec161e99f9321eef48f8ba266c
passed-as: 'f7e5084281f3c2f2fe0046bf4bd2b7d4'
scenario-file: '../../scenarios/worker-never-back.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1309
    fingerprint: dd37165d056716f55a0c8a96db9e9a36
    layers:
      F1: 8d97cacdb052cb8c328bc8d7d84c7642
      F2: 6159bd78159b5d473bf86e89550e1607
      F3: 54a36a281140a912098497ff9359730c
      F4: 026a4382c0ecc91621983c73d06b4c14
      F5: 09b20e13e29f521d4c7a51d404e89560
      F6: e22b6c1bf3e5a79d0f24a93fc0fc1cc1
    spacing: 64
    points: [
      7fbdb20959fddb26, 2822e04b1f61b91d, 4d9a5c621f61b91d, 46770e7f1f61b91d,
      bb8d0aec1f61b91d, 3af530001f61b91d, 96a0738e1f61b91d, 29079e321f61b91d,
      9ce5ca9c1f61b91d, c4697b79d8d8a908, 428c6271d8d8a908, e3b0bad2d8d8a908,
      0e519872b9913141, 1a0096f3252ab59f, 9d2007c33bf5406b, d4bcef443bf5406b,
      487fc389268188be, 74255d60496ff8f3, be130d5f958db478, abd775d6a7f6e677]
metrics:
  events: {values: [1309], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [168611405724], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [109581410483], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [109581410483], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [178], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [18], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [69350565387], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [18], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2541227232577], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1812653456269], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [728573776308], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [118635356909], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [149], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1130150], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [27], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [27], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [654288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [614028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [27], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [27], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [42], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [99257917133], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30023777157], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27738360], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27594825], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [916035990], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [15865172826], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [105709049730], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [99298023320], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
