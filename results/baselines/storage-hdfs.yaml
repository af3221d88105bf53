# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: storage-hdfs
scenario: 24799fb8ba3fa1d8e19c86a1c4da58bc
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
    events: 1449
    fingerprint: d9b0215c93dcfc10d98fb8a293b7dda1
    layers:
      F1: e15112bb2be8f4a505af9bb7f8b5bda6
      F2: 70dcef6a1e38c791b472b56cd0c16a32
      F3: 9dfd45cfa9ec0d1a5ca08b45447c705b
      F4: 0551ddb147eb12231a4b1e9bc74394a2
      F5: aee263c50d8ab3f1d2fdaee8ab8dfd18
      F6: 103a75091059cc4f77a8c255038850b4
    spacing: 64
    points: [
      2f7b582559fddb26, 3c1eb5161f61b91d, fe036b991f61b91d, b47fb67c1f61b91d,
      f3987d901f61b91d, 54a5b9cd1f61b91d, 18aaac1a1f61b91d, a722c5d81f61b91d,
      207142a51f61b91d, 872662c31f61b91d, 45060f8c1f61b91d, ac934e311f61b91d,
      bf77861c1f61b91d, 85db1409c5b77c07, b8c17ddd6729c58b, eac5938b6729c58b,
      5d4d41296729c58b, 3774ab6f38e306ae, 08138d05e876ebc4, ae29995bab02b098,
      6652ff3e1e781678, d26f22866e35f39e]
metrics:
  events: {values: [1449], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [120333760412], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029150486], better: lower, tolerance: 1%, gate: false}
  delay: {values: [61304609926], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [61304609926], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [150], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [12], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39361689854], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [12], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2264386606821], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [455063467353], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [20390390775], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [143], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [777448], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [21], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [21], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [13], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327416], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [679508], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [21], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [21], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [80969147354], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [34901624], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [216929200720], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [64098044807], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [174036221826], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
