# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: defaults-hardened
scenario: 7b03319d46b9ea9dfb60e4b9c10a6c68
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
    events: 1464
    fingerprint: ad4674bd2d2d85640465797e5da0fff7
    layers:
      F1: a1bab32783625d4a0b07c4c5e87ee5b5
      F2: 7e0014166275880ee31dbe694f6fef21
      F3: 7ef736d2fc3c53ae2690a1f5028ec092
      F4: 456f6fc0f4b8953c755da09d7761ea0b
      F5: 36f982ca86cdd7fda45eb993f6fae8bc
      F6: df184e03b348166265f5b3b08538c397
    spacing: 64
    points: [
      3be43d574cd5939a, 40ff901d4cd5939a, 9ac4a0be4cd5939a, 270ac29c4cd5939a,
      c7bfff774cd5939a, 909a43cd4cd5939a, b3722ad94cd5939a, 55bad7854cd5939a,
      562da0e74cd5939a, f39420db4cd5939a, 41069f594cd5939a, 10f4dfb64cd5939a,
      9610b5fd4cd5939a, 783b482081f9945d, 5222837fe9f3ed0d, 7e42fec1e9f3ed0d,
      b3d29e6fe9f3ed0d, ac7a1d9948bf8dfd, d7d0df8901ab2824, 933d38e7b2d81788,
      7a8496513176b0b1, cce89214df22fca7]
metrics:
  events: {values: [1464], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [114507138706], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59034644867], better: lower, tolerance: 1%, gate: false}
  delay: {values: [55472493839], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [55472493839], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [161], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39356821013], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2332889842726], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [523566703258], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [348], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [658588], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [320000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [165073], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [41], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [75141900108], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [35527164], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [15865172826], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
