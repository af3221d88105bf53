# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: zombie-master
scenario: 9a6a77346e667dedf0e899373ad3424b
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.1.0', why: 'New: a deposed master goes on writing (fault partition).'}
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
    events: 1763
    fingerprint: 270d57c792322ed803bd624937553d4c
    layers:
      F1: 04cb4449a1b03cea388a7b2562b551f0
      F2: b7a97de9507dd7ff6bcf8ece06ab6fc1
      F3: 5291c3f3bae8c41cdbd9bdef7238688c
      F4: 54c5b2e3ab211c9c14fc81aaff5cde35
      F5: 8036cbb60a9950d400d397317806b678
      F6: d448a0d58a36859058f1564c37139a68
    spacing: 64
    points: [
      e9a2994359fddb26, 240e97e159fddb26, d99c0ca059fddb26, a0b9bf2359fddb26,
      0a1cd36a59fddb26, 3859be8259fddb26, 47a6429959fddb26, 72dfcbdb59fddb26,
      85cfb60f59fddb26, 413fdb8459fddb26, 6d5f131359fddb26, 1f49114359fddb26,
      12e0a8ad59fddb26, d7e56bc959fddb26, 35c7113959fddb26, 6566a2be0ba7eeb0,
      0a7dadf979a0e08a, 5b03291979a0e08a, 45215ec979a0e08a, c7622ef2c1e09f8a,
      df709ab3461faa40, b6db24d20bdcd58c, d692408ea1f81db7, 3e0bb4174e2cf96e,
      790ce20518f500a0, cab178e3115c3f0b, a0f97ebe137a72fb]
metrics:
  events: {values: [1763], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [102397977308], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [60481952552], better: lower, tolerance: 1%, gate: false}
  delay: {values: [41916024756], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [41916024756], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [196], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [12], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [16618391607], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [12], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2616919291399], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1811030447127], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [805888844272], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [313411507642], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13547724], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [200], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [13102880], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [26815140], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [31], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [31], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [85776662497], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2621314811], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [805888844272], better: lower, tolerance: 1%, gate: false}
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
