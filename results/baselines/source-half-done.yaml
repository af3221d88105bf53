# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: source-half-done
scenario: f4c98d6f620a8d141b1ffbb3a0ec393e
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
    events: 2046
    fingerprint: c6212b644d0faab94452b6f2be7b6038
    layers:
      F1: 8996264b8ff2f7a37704f1a6c992034d
      F2: 7057cb94021f36018b6694d3e1b61241
      F3: 50a6303f6615392036d5b3567d7f0b7c
      F4: ac075792531eb1c433608028a3468bad
      F5: 51c4fd82d0f710bd60b38c7a1c412dc8
      F6: f54d124fec04a4c84429ae43abbaa9cb
    spacing: 64
    points: [
      10c3bfc959fddb26, 212983b41f61b91d, 409ced601f61b91d, d4f0e2f31f61b91d,
      0c8580101f61b91d, 054832ec1f61b91d, 137f18e07d627c82, f123921349bcb0b9,
      d51fed4449bcb0b9, e08231af49bcb0b9, 4a107a8449bcb0b9, 149e8ed049bcb0b9,
      5313407c49bcb0b9, 9c81c89e49bcb0b9, a333934f49bcb0b9, fc31178d49bcb0b9,
      db0b44a149bcb0b9, ea62e29049bcb0b9, 4842a00f49bcb0b9, 196511f649bcb0b9,
      d237981049bcb0b9, 5576a30800746731, 3923eaa819c152eb, 1aa13887068f86ea,
      7f9d4895b89d76e4, 25df7d5148574edf, 8c8e444e03b7ce92, f366de6165850856,
      e66ad00f0eeb9c54, 3aed36424de1517b, 71d9fcc085c7b551]
metrics:
  events: {values: [2046], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [110372017305], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029150486], better: lower, tolerance: 1%, gate: false}
  delay: {values: [51342866819], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [51342866819], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39344040023], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2279206211308], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [469883071840], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1524380936600], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13546316], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [200], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [13102880], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [40], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [71031664078], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [10641793], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [469883071840], better: lower, tolerance: 1%, gate: false}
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
