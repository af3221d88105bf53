# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: c6-2-source-not-all-finished
scenario: c30b448ad8406c6eff31fb1bfca0b123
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
    events: 104
    fingerprint: c1fe9bb8c27b5c73ab99908c46ce4bfb
    layers:
      F1: 6fe732579f1993b7f8b6329540f82195
      F2: 3fd7ce78b1ce2ef61e135982114e3080
      F3: 6830532461b6055048c24f2a5ce41453
      F4: 711b11b14b689c9fc8a3160f2741b9c3
      F5: 1884a5194e4f1632c0b9e9c5d29740f9
      F6: f74fd2882d3efca3325795ed0c69ab0a
    spacing: 16
    points: [
      c3402d5f436cda76, bdd06a2d436cda76, 909d1416f71dfc25, 2b1b0d6ec629a853,
      5d895f926b05be75, 0f27ba73f0eb4d5e]
metrics:
  events: {values: [104], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [65000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [40000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [25000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [16], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [17], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [265000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [250000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [15000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [5000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [18], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [123747], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [16], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [67184], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [85131], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [55000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [15000000000], better: lower, tolerance: 1%, gate: false}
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
