# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: trim-in-long-stage
scenario: f6f173e4092b690a16ae8177c98fc2bf
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.1.0', why: 'The first baselines.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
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
    events: 9343
    fingerprint: ac48c96d3bc84f0bebd99f9c5fa4f968
    layers:
      F1: 3cb21027995a24ed43c7fbe91e7a23c0
      F2: 2c119b106483f51e7ca5bb0601d1277b
      F3: eae758327b654dfe4fcdd2cc56479dee
      F4: fe41f5fc4a9ec4fbd5af1441de2af59f
      F5: 45498cdaed7743d7c55b04a577f127da
      F6: 89e6a1987f38e736c10fee3c0a71f65c
    spacing: 512
    points: [
      9ee195a4c0382211, c658f327f9f6c557, 06a5562a6b2d4e6c, 01032797e1d1d43c,
      bcc1225ed85b02ec, b3761739daed7ed9, 8d326695404ce431, 48d01c365ca3615f,
      32dc50ef01c5e514, c1c5239f49ab2a15, 48604d7cbe8c20c0, ca37eb2da45930ba,
      7e062fe322de4c8a, 5ae7f15d22f24246, 365255b5f98cbf88, 110abb974df245a9,
      c251d88cd2525230, 1a8740ce387b7cb1]
metrics:
  events: {values: [9343], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [708800841595], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [549272251492], better: lower, tolerance: 1%, gate: false}
  delay: {values: [159528590103], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [159528590103], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2000], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [2465], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [426], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39388859344], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [426], better: lower, tolerance: 1%, gate: true}
  busy: {values: [25784157484480], better: lower, tolerance: 1%, gate: false}
  useful: {values: [21095385234302], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [4688772250178], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [201552020945], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [2427], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [7866044], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [646], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [646], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [3561528], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [646], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [646], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [653], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [669415669047], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [55461114], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [223114434092], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [30645187536], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [4435012628550], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
