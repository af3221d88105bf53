# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: two-masters-in-a-row
scenario: af31993de56d6ce257155c5758298dbf
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.1.0', why: 'The first baselines.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.1.0', why: 'The log holds what its files rest on twice: 64 bytes a file and its first records more.'}
  - {recoup: '0.2.0', why: 'Recovery as seen on Flink 1.20.5: lost inputs are missed when they are read, workers may be asked twice, new masters start in 0.5 to 2 s'}
  - {recoup: '0.2.0', why: 'Under flink-1.20 the records of the event log are as long as those that Flink 1.20.5 wrote'}
  - {recoup: '0.2.0', why: 'Scenarios have job.stages[].records, which is 0 here.'}
  - {recoup: '0.2.0', why: 'The bytes of a log are hashed block by block'}
  - {recoup: '0.2.0', why: 'Failures that come together restart together; readers notice late that a worker died'}
  - {recoup: '0.2.0', why: 'tolerate-suspended-connections is a key that counts; no event has moved'}
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
  - {recoup: '0.2.0', why: 'Model 4; the results are unchanged.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1548
    fingerprint: 7c79b8d2e1f59ce89233d2600e1b3e5e
    layers:
      F1: 6c9f22efc8a8e7dfc3027541fe80964f
      F2: b088c9a34d9a80a1753d1ebca3c24de2
      F3: 411a6db96c7beef4c387f5aab322ec13
      F4: 5a2ba2ca810b2a85dd3d7bdbe49a6a05
      F5: 08da5fa13798fb3640358ca35e840a33
      F6: 24643315a389f04dce92ecb80ba5105f
    spacing: 64
    points: [
      3be43d574cd5939a, 40ff901d4cd5939a, 9ac4a0be4cd5939a, 270ac29c4cd5939a,
      c7bfff774cd5939a, 909a43cd4cd5939a, b3722ad94cd5939a, 55bad7854cd5939a,
      562da0e74cd5939a, f39420db4cd5939a, 41069f594cd5939a, 10f4dfb64cd5939a,
      9610b5fd4cd5939a, 783b482081f9945d, 5222837fe9f3ed0d, 7e42fec1e9f3ed0d,
      b3d29e6fe9f3ed0d, ac7a1d9948bf8dfd, a9f9f76cbbbaa166, 8953ee9f69d65342,
      5f182dea68b0c8da, 1f5b8196fa7184aa, e532dea44851bda4, ace7f8d43dfe350c]
metrics:
  events: {values: [1548], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [177890783649], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59034644867], better: lower, tolerance: 1%, gate: false}
  delay: {values: [118856138782], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [118856138782], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [170], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [6], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [80028300617], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [6], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2549968637547], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [740645498079], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [136347710264], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [354], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [658952], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [320000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [333258], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [51], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [97854065447], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2334244686], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [638448696320], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [102196801759], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
