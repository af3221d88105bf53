# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: crash-during-replay
scenario: 1eb016e8fef187da47a04c43a897f270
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
    events: 1489
    fingerprint: 1c365ba1f9c4c45d325c5d64a800b7a5
    layers:
      F1: 47626fa3688b6b88258584d4cc6c7934
      F2: 433ad4acbe949229752d50d7b4e0a486
      F3: 61cdc84c6d8a402d8442750ca64f3431
      F4: 850c487b314baac46413c3a751df9c46
      F5: 87f76cfc98f21d2bd4f941d9905ed976
      F6: fceab41ac69f5a5f25f4d8e53693abd0
    spacing: 64
    points: [
      2f7b582559fddb26, 3c1eb5161f61b91d, fe036b991f61b91d, b47fb67c1f61b91d,
      f3987d901f61b91d, 54a5b9cd1f61b91d, 18aaac1a1f61b91d, a722c5d81f61b91d,
      207142a51f61b91d, 872662c31f61b91d, 45060f8c1f61b91d, ac934e311f61b91d,
      bf77861c1f61b91d, 85db1409c5b77c07, b8c17ddd6729c58b, eac5938b6729c58b,
      5d4d41296729c58b, 3774ab6f38e306ae, cd8e28620f68f6a9, d0adf90a04b3e1ae,
      cdab605e04b3e1ae, 2a6c27de3f5679c7, e321e985ebb2fdb6]
metrics:
  events: {values: [1489], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [156759184608], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029150486], better: lower, tolerance: 1%, gate: false}
  delay: {values: [97730034122], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [97730034122], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [8], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [81614361296], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [8], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2438598892456], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [629275752988], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [139], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [770396], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327416], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [614348], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [35], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [75141900108], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2184089820], better: lower, tolerance: 1%, gate: true}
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
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
