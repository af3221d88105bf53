# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q72-faultless
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 5116 KiB, requests: 86, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 5116 KiB, requests: 86, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 5116 KiB, requests: 86, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Without a fault, a bound on lost work tests nothing.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 5116 KiB, requests: 86, seeds: 1, model: 18, recoup: '0.15.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 5116 KiB, requests: 86, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 2c59e1c62989426b450ece1996df70d8
passed-as: 'cfc6f0e9b0cbf038deff285fe0569c70'
scenario-file: '../../scenarios/tpcds/q72-faultless.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 6631
    fingerprint: 64b7e7b407532d9ada0c268e6fc2cc7d
    layers:
      F1: ef0d3ec987c33029602be168ff533f0e
      F2: a2f208d32035b38219b6baefd046ecb3
      F3: 9c0628319ab77d7f5c5acea69d522cc9
      F4: 07329b33a214bd082e02af8a723915ba
      F5: c1748385692fd63ae868f452eca7e112
      F6: 7b6a69d1235580c91d01214254a9a1a4
    spacing: 256
    points: [
      40298a303f5654e0, 79a9e4484bedba5f, 0539ce494bedba5f, 1ab2a15aa1ca4d75,
      c07723c6a1ca4d75, 2b4725c6a1ca4d75, 42b22489a1ca4d75, 53a3359da1ca4d75,
      f2b1b2d5e9373c53, f40e23a119b28ca2, 590666bc19b28ca2, 8a1114eee556acd4,
      1bd673f8629ae469, bc4fb533bab26d03, 73218f58f74037e4, 3c2e114335c66a17,
      553d177a522a0b69, b35826ff522a0b69, 9c7d0d80522a0b69, 6ac3ccd625d499e0,
      0c85fa955942bfa4, 3a5305692d6e84cd, e7ec0337501bd981, 21c6dd1ec8319424,
      a8b72e4f4499fa03]
metrics:
  events: {values: [6631], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [71237644595], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [71237644595], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1441], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [1441], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7913608412737], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7913608412737], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [1459], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [5239002], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [35], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [223592], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [49], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [49], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [86], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [71234721391], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2923204], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40131141], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [38583478], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2318972309], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [0], better: lower, tolerance: 1%, gate: false}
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
