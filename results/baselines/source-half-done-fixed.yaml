# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: source-half-done-fixed
scenario: 333c33b0e92cca6586a562dc5a40096b
recoup: '0.2.0'
model: 4
reasons:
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
    events: 679
    fingerprint: c241729ca260061b9535a47368618411
    layers:
      F1: e7a5b05dd1c36b6fc1411fe3209ed5f2
      F2: ce8707feb4ee5ec4efa75b78e399c06e
      F3: d8ebfcce5f9d414dc4494da2aab5e22f
      F4: b264b2a94517035c060f3d64c9a110e0
      F5: 6c790b337f9df36c424ba10eb6e504ef
      F6: f75c1aa86bb8f10d7a8f922441417642
    spacing: 32
    points: [
      8489f34259fddb26, d217806d2c49f40d, d5517bad8604007d, f9039f6bad42e437,
      eb3a98f53cef2c39, 1a30b72d3567e840, b15ed0eb2f7ae93f, e4850ca17ddce3b9,
      02f17bfeb736a5f3, 4a499094b736a5f3, 98762cd56cc40c0f, dcf2a31c5559cd1e,
      1eea377f8bc7af95, c69e5678c9c3e859, c90058b28a140589, 89a18d4f64f03377,
      0e2ed98a47aba159, 8dc5178164df8130, 6f8cc2ba401916b3, 7ae8c0a0bc2eff54,
      06c4b131cb962818]
metrics:
  events: {values: [679], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [112707504959], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [64688215227], better: lower, tolerance: 1%, gate: false}
  delay: {values: [48019289732], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [48019289732], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [120], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [165], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [6], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39356862365], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [6], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2124244458804], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1788117540203], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [336126918601], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [266303496834], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [128], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [2694835], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [45], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [45], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [34], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [2282280], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [940652], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [45], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [45], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [54], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [73347719390], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30074135], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [276872005553], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [8961480612], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [50293432436], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
