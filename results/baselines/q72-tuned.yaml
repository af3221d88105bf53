# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: q72-tuned
scenario: 30d59974aa8d7aab6836571829d795c1
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.1.0', why: 'The first baselines.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.2.0', why: 'Recovery as seen on Flink 1.20.5: lost inputs are missed when they are read, workers may be asked twice, new masters start in 0.5 to 2 s'}
  - {recoup: '0.2.0', why: 'Under flink-1.20 the records of the event log are as long as those that Flink 1.20.5 wrote'}
  - {recoup: '0.2.0', why: 'Scenarios have job.stages[].records, which is 0 here.'}
  - {recoup: '0.2.0', why: 'In the log a snapshot is told by its content and its length; its nominal bytes are padding'}
  - {recoup: '0.2.0', why: 'The bytes of a log are hashed block by block'}
  - {recoup: '0.2.0', why: 'Failures that come together restart together; readers notice late that a worker died'}
  - {recoup: '0.2.0', why: 'tolerate-suspended-connections is a key that counts; no event has moved'}
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
  - {recoup: '0.2.0', why: 'Model 4; the results are unchanged.'}
runs:
  - seed: 1
    state: FINISHED
    events: 6966
    fingerprint: 1b7e0f312c739fc7f6ddcfa712165d0f
    layers:
      F1: 488737752adb88ec847f9fe84b771ba3
      F2: 03e585f8eb774bde3897519b6b86f8fb
      F3: d50d4a877be6fb858b5d4da741bbc6c1
      F4: 9df243993febc7ceff8ddcd93669460b
      F5: bd343bf52143b6744aa7d7bc0e878594
      F6: e8220c1b5ab41ef0335f9a12be5e8a8a
    spacing: 256
    points: [
      0882f220ef950fb9, 37b4cb41e527d309, 319a4054e527d309, 7b9ad966dd685ad2,
      3e343800dd685ad2, 82689c64dd685ad2, b984cbfcdd685ad2, 0f5c953fdd685ad2,
      3d41ce1affcea696, a58f7bd6c09b1672, a37221c5c09b1672, 111d72dd4418fbbd,
      455ff9c6cde6e4e0, 6b1540c83b346d7a, c3e0c146245f6fd0, ef7a66a2dbd8104e,
      3dfafaaf2962c5b1, d82ed12d2962c5b1, 582f80162962c5b1, 6f4120ba2b064ccb,
      98631fc10b1d8a07, 3d0d3903e369ad3d, 761fc0dfffa612a1, d6f78724eeceb48a,
      75795efb38641a36, 2af557d1ce239a1a, b492fb3710eb3273]
metrics:
  events: {values: [6966], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [94395184981], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [71237644595], better: lower, tolerance: 1%, gate: false}
  delay: {values: [23157540386], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [23157540386], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1441], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [1569], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [11660733729], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [9587479469999], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7913608412737], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1673871057262], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1320284136320], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [1459], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [5461171], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [48], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [48], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [45], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [444688], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4214147], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [48], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [48], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [102], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [82731528048], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [128749099], better: lower, tolerance: 1%, gate: true}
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
