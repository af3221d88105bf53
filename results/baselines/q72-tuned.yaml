# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q72-tuned
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.3907 min, written: 5327 KiB, requests: 100, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.3907 min, written: 5327 KiB, requests: 100, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.3907 min, written: 5327 KiB, requests: 100, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.3907 min, written: 5327 KiB, requests: 100, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 1268fdcb67fd2917c7cc47f1637ff15b
passed-as: '3e304b6ac0d958617086f39cab03a02b'
scenario-file: '../../scenarios/tpcds/q72-tuned.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 6960
    fingerprint: 8e5436e9c5384413ce8497b8d029f049
    layers:
      F1: 0d11fa7c42fb2acb56c5bb54506c73dc
      F2: 72334de366e2cdd44ba32f2d48a9cee5
      F3: 98da901d709f61b7cf86f3241851883d
      F4: fe71b8d41f0d42f700dcd511ee7bfd60
      F5: abd85355b7b8fbc19a11694f6f74d910
      F6: f4f7329d7be5aecf8f485a50d0853c02
    spacing: 256
    points: [
      66c3b2de3f5654e0, 7ab2cf8d4bedba5f, 6937a9284bedba5f, 2541ae51a1ca4d75,
      a77d1e76a1ca4d75, 78c65b63a1ca4d75, ce04c8b5a1ca4d75, 063f69eca1ca4d75,
      aa4a43f34e921399, 7bb6321a3c7da1c9, 06a3bc4c3c7da1c9, c87b8ba28ba92b6c,
      21479056c8118964, 761af3d2dba7663e, 4d9510d192bf37c1, 21dbb37ac49608b8,
      e41834a030a2e9c7, a9d3578030a2e9c7, 13eda9f830a2e9c7, 8fce82988129ef85,
      16671a8f55a497a2, da1ee55e8ff7efe7, 1d07035efee19a65, 35f445ea1d366c9e,
      15267d9149a9f457, f7418ba3629519ff, 5685764841341704]
metrics:
  events: {values: [6960], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [94682151441], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [71237644595], better: lower, tolerance: 1%, gate: false}
  delay: {values: [23444506846], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [23444506846], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1441], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [1569], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [11947700189], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [9587479469999], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7913608412737], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1673871057262], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1320284136320], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [1459], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [5454371], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [45], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [437888], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4207347], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [100], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [82731528048], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [415715559], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40342281], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [39612049], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [337387], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2321487988], better: lower, tolerance: 1%, gate: false}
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
