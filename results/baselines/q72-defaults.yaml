# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q72-defaults
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.8538 min, written: 5116 KiB, requests: 100, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.8538 min, written: 5116 KiB, requests: 100, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.8538 min, written: 5116 KiB, requests: 100, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.8538 min, written: 5116 KiB, requests: 100, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: d1e7b62870165d884314bf29f70c9388
passed-as: '4f67fc5353c11a0687bc36de45830818'
scenario-file: '../../scenarios/tpcds/q72-defaults.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 6950
    fingerprint: c79258ac79d36432dfc2e7ce7de1e1df
    layers:
      F1: 8518cc8ec6597c1e977c19ec3d06eb93
      F2: 692b6b56a26ff5bc27708681137572ff
      F3: 0bf230a881a1295a022a2e0e6b7eaea6
      F4: e090104486312c4717cc21f04f1e14ec
      F5: 7763b26e11c2ead205200c788bbbb5f1
      F6: cb614c73d7eb83a12592c0c7fe530809
    spacing: 256
    points: [
      66c3b2de3f5654e0, 7ab2cf8d4bedba5f, 6937a9284bedba5f, e3ef9fdaa1ca4d75,
      94f409d1a1ca4d75, 10488efca1ca4d75, 8dbadf44a1ca4d75, d014e711a1ca4d75,
      95c0eaf3e9373c53, 09ac76d719b28ca2, d3f7c39219b28ca2, 048da9ede556acd4,
      021d0da0629ae469, ec07df53bab26d03, 30805570f74037e4, ec95a1d135c66a17,
      d5086527522a0b69, 745dd0eb522a0b69, 62c84ee3522a0b69, ca7e074f25d499e0,
      2e892d725942bfa4, ad1574395ef2b893, 3513075a13ff868e, 567d8b4b8786d395,
      3d855e29b344e6b8, 7b4e4664dd416d2a, 969b1183321295ce]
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
