# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: worker-too-late
scenario: e172647d4a6e6eec5d3e4d2f39b6ca30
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
    events: 883
    fingerprint: b25259937bf2957c598296fb62d8ea56
    layers:
      F1: 7c5eefcd64eebd47aaa2d5043ac352ba
      F2: 72a464483f51b705ef16b3bddbe4544b
      F3: 361d233bd232c0c237b0fb53ac9d8f7f
      F4: 8d1d71d271fee7b4c6fe488f3ca43c6c
      F5: d1920a8c6c2561896f6cd59fca77d788
      F6: fc693db6800727c331ff950e2991482a
    spacing: 32
    points: [
      8489f34259fddb26, bb8fa33a8a3e5766, 2adccb136fb81f67, 5d1e32d69eb9c11c,
      2cdbf42f16b7c9e3, 111b98cf18488814, f6c7bbd73ca68cfb, d1667fa6eea93136,
      63f264c216248789, c5d9ee2b93b1ebd7, 1f89d1dbc95840c9, 72366e9b53f47d57,
      c8b10b4285be8c86, fd149283f1ce393c, b5193524f1ce393c, 6ccdb4bbd658cf1a,
      21fb642ab8674a8a, 6931a0fc657a3d16, 853d4309400d8908, d3623aff4ab7954a,
      4039bf6c0a6b970a, 7858a069557cf295, 0a84b4ed557cf295, c7cfd8e032ecf5d2,
      1780a1475453fbfc, 188998dd4239d0df, 158b753a4adbcf39]
metrics:
  events: {values: [883], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [190680242335], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [69938715227], better: lower, tolerance: 1%, gate: false}
  delay: {values: [120741527108], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [120741527108], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [221], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [61], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [69350392448], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [61], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3169785795443], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1828117540203], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1341668255240], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [192], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1250334], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [64], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [64], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [651124], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [595894], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [64], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [64], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [78], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [121326926683], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30023604218], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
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
  lost-work.worker-late: {values: [712392502252], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
