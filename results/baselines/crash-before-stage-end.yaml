# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: crash-before-stage-end
scenario: 65ebb945c0a6e4a4a2b71c58b46bc497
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
    events: 1529
    fingerprint: 1220a01067c7e9b3b28098f6cb5a2370
    layers:
      F1: 0b3a09b0968995fbed19ec16087a26ba
      F2: c7e02e2e3c91e770c2959ef5a16ab8bf
      F3: ffe3d60c43dcbd15d1fdba0f488bef27
      F4: c90b0efe9abed73f12504cfbccb9eaf1
      F5: 0297c4747338b9e97eb9a8c7c62b9d4d
      F6: 9fe79aaa4662a8f007419bbb69bd3c6a
    spacing: 64
    points: [
      2f7b582559fddb26, 3c1eb5161f61b91d, fe036b991f61b91d, b47fb67c1f61b91d,
      f3987d901f61b91d, 54a5b9cd1f61b91d, 18aaac1a1f61b91d, a722c5d81f61b91d,
      207142a51f61b91d, 872662c31f61b91d, 45060f8c1f61b91d, ac934e311f61b91d,
      bf77861c1f61b91d, 85db1409c5b77c07, b8c17ddd6729c58b, eac5938b6729c58b,
      5d4d41296729c58b, 3774ab6f38e306ae, bb5f17e7d03d890b, 300abf3bade41c37,
      1ae4a53a74a3e10f, d8ceaf883898e808, 03bcbc42edb3e838]
metrics:
  events: {values: [1529], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [124215783437], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029150486], better: lower, tolerance: 1%, gate: false}
  delay: {values: [65186632951], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [65186632951], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [39], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39361997127], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [39], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2575386786673], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [766063647205], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1014356907], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [170], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [867776], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327416], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [711728], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [41], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [84850863106], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [35208897], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [25574635824], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [50505162043], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [689983849338], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
