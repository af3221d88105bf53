# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: crash-after-stage-end
scenario: 9f569a58b8f03eecbab05d3615ae01ae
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
    events: 1375
    fingerprint: b80054cdcd30d45cd0033bab2bc52e89
    layers:
      F1: 5c82973f1867f7fc1696968f0b226a13
      F2: 7a5cb80088ba50bf5d0cd4ff81254817
      F3: eed0848e7bbd99af8801fa43dbcdbe82
      F4: f1193dab5508177efa7d6c4ad5026bc9
      F5: e71b2e7a7a0583235a5516f8ed1ba912
      F6: c3e92187419fcaa0a4ab31431db6214e
    spacing: 64
    points: [
      2f7b582559fddb26, 3c1eb5161f61b91d, fe036b991f61b91d, b47fb67c1f61b91d,
      f3987d901f61b91d, 54a5b9cd1f61b91d, 18aaac1a1f61b91d, a722c5d81f61b91d,
      207142a51f61b91d, 872662c31f61b91d, 45060f8c1f61b91d, ac934e311f61b91d,
      bf77861c1f61b91d, 85db1409c5b77c07, b8c17ddd6729c58b, eac5938b6729c58b,
      5d4d41296729c58b, 3774ab6f38e306ae, bb5f17e7d03d890b, 300abf3bade41c37,
      f1e1d6274c40c9cd]
metrics:
  events: {values: [1375], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [98402813140], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029150486], better: lower, tolerance: 1%, gate: false}
  delay: {values: [39373662654], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [39373662654], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [128], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39362090759], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [1809323139468], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [747674], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327416], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [721546], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [59037799177], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [35302529], better: lower, tolerance: 1%, gate: true}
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
