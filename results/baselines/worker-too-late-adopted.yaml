# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: worker-too-late-adopted
scenario: c3aececc9b21021cff03f0fac5e450db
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
    events: 799
    fingerprint: 5e2d7d3ef30fedeb4c2219786914865a
    layers:
      F1: b22bf117b9186b3745a2e9983a430904
      F2: d1c342e91e241fd5af709749ea3c8ec4
      F3: db7083707491a5f935bd656122210633
      F4: f62831df4cf56ddb525bd5b3910efb90
      F5: 42e6b565144d4e4d86855eefc60a357c
      F6: 14374ce4cc4c96eae2a23fcc34dc825a
    spacing: 32
    points: [
      8489f34259fddb26, bb8fa33a8a3e5766, 2adccb136fb81f67, 5d1e32d69eb9c11c,
      2cdbf42f16b7c9e3, 111b98cf18488814, f6c7bbd73ca68cfb, d1667fa6eea93136,
      63f264c216248789, c5d9ee2b93b1ebd7, 1f89d1dbc95840c9, 72366e9b53f47d57,
      c8b10b4285be8c86, fd149283f1ce393c, 164c414d1f7c2f0c, fd1356e10b3f9c2b,
      fae21aa21006344d, 482f4b19ad0aca64, 59bc1c181a15f9c4, 132c00731a15f9c4,
      0df8571fe6565b8a, bda06eb8fecceaa1, e1ba273c38a62c5b, cc6eb583e479cd40]
metrics:
  events: {values: [799], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [165412483366], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [69938715227], better: lower, tolerance: 1%, gate: false}
  delay: {values: [95473768139], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [95473768139], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [204], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [43], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [69350392448], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [61], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2601121134332], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1828117540203], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [773003594129], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137819251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [192], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1251770], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [652560], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [595894], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [63], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [96059167714], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30023604218], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [136385588291], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [93153527968], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [28420694588], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [7342252850], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
