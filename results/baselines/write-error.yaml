# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: write-error
scenario: 35f4831f0a1f696b25a854c6b1867783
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
  - {recoup: '0.2.0', why: 'after a failed flush Flink writes its buffer once more'}
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
  - {recoup: '0.2.0', why: 'Model 4; the results are unchanged.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2569
    fingerprint: c5104456733e0638a75ba554e9ccde4f
    layers:
      F1: d46c91c4a1c22d33b407975c4ac0f3e7
      F2: a50bafdb1c1c8532b6c801af2cd78c52
      F3: 8dcf68cf0710e5dd37f6cca7b14cd7d5
      F4: 6af72284589767978a135f390abd9ea3
      F5: 3c172308e8d6da97e34c40c5f8003420
      F6: 34372e921039ef91b451f0803d7f7658
    spacing: 128
    points: [
      ed621b05d607f664, cec76dabd607f664, e9c538d6d607f664, 2ddb8bedd607f664,
      b0e56de0d607f664, a99c357ed607f664, f39e1ceed607f664, 84c302c2d607f664,
      507d6695d607f664, c9a978f49bf996f5, eea1640e9bf996f5, 15dcd1519bf996f5,
      a2e3859f9bf996f5, ee82cb029bf996f5, 34521e6e9bf996f5, ef8359b49bf996f5,
      ba2d703360126263, e324644860126263, d650684a56262902, 3051f1cc05cddc48]
metrics:
  events: {values: [2569], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [141426886300], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029150486], better: lower, tolerance: 1%, gate: false}
  delay: {values: [82397735814], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [82397735814], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [88], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39344078437], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [88], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3440844027812], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1631520888344], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [751622], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [19], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [654832], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [8056], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [19], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [19], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [31], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [60036990046], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [42060184820], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [1123819357912], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
