# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: kubernetes-new-leader-first
scenario: 5cb4f1cade030619e0af470cf8ddfdde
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
  - {recoup: '0.2.0', why: 'One of 25 masters asks workers only after they have dropped what they held'}
  - {recoup: '0.2.0', why: 'Where it is said how often workers are asked, they are asked in time'}
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
  - {recoup: '0.2.0', why: 'Model 4; the results are unchanged.'}
runs:
  - seed: 1
    state: FAILED
    events: 1359
    fingerprint: c6e111b0dd2f653d3592e699377653b4
    layers:
      F1: 903ec07be95d228aadad4fead0484a72
      F2: 59581fce5300f17cce3e612f5b36535d
      F3: 9197eaa1ddb3ba5b30de214f03076777
      F4: 6fb422caa22ab3018730e31fb32642ba
      F5: 438ceb703abad527cb9837495a09a261
      F6: 7e32269612b65938716f639189672aa6
    spacing: 64
    points: [
      2f7b582559fddb26, 3c1eb5161f61b91d, fe036b991f61b91d, b47fb67c1f61b91d,
      f3987d901f61b91d, 54a5b9cd1f61b91d, 18aaac1a1f61b91d, a722c5d81f61b91d,
      207142a51f61b91d, 872662c31f61b91d, 45060f8c1f61b91d, ac934e311f61b91d,
      bf77861c1f61b91d, 85db1409c5b77c07, b8c17ddd6729c58b, eac5938b6729c58b,
      5d4d41296729c58b, 3774ab6f38e306ae, 750978a60f68f6a9, 63653c3a6fb3cbc7,
      4c236d316fb3cbc7]
metrics:
  events: {values: [1359], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [87866947043], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029150486], better: lower, tolerance: 1%, gate: false}
  delay: {values: [28837796557], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [87866947043], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [160], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [8], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [21861616462], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [8], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2539520888344], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [2539520888344], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [91], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [614348], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327416], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [614348], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [66002407377], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [34280209], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [908000000000], better: lower, tolerance: 1%, gate: false}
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
  lost-work.partition-released: {values: [24810804961], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [977434330395], better: lower, tolerance: 1%, gate: false}
