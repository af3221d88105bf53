# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: storage-s3
scenario: fc5b91d4042c5bc3ae8dfc638996f2b5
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
    events: 1515
    fingerprint: af04f7fc5ba8d1ee1ed7ed76ccc0efe0
    layers:
      F1: 61ce2ecbf4808d0b13230e7b4e8b4374
      F2: 581ae32b50fb4bc07e473e9e3a366f3a
      F3: 7047b4348e18a3291267f648af9fede3
      F4: db3d43ba2f95e1045f741cbd0f854fe0
      F5: 79c578b0458ee7206931d28438725e36
      F6: 52ec502785c783f81a5ca361ed8da694
    spacing: 64
    points: [
      740e60e359fddb26, 7acaa5a508806b09, e000d74208806b09, a4dbcbea08806b09,
      908f709108806b09, e8280b8708806b09, 538a7aa208806b09, 149d680008806b09,
      3bca15ea08806b09, e36ec14e08806b09, 4273c3c408806b09, 4f076a6d08806b09,
      b5397fde08806b09, 1f563052d256ae13, 4edf8c551d15a44c, 703debfe1d15a44c,
      5ef4d0651d15a44c, 23e34dd732ff9759, 2eae5ea79f8913d0, ec8543b7710b376b,
      461592c3ab7a1318, 7e5068e626631179, 4ab3aa812d506342]
metrics:
  events: {values: [1515], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [120518209413], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59094131361], better: lower, tolerance: 1%, gate: false}
  delay: {values: [61424078052], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [61424078052], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [30], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39481157980], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [30], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2556010752805], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [746687613337], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [20390390775], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [161], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [836036], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [15], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327416], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [591626], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [36], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [100600], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [80969147354], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [219350625], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [216929200720], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [529758412617], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
