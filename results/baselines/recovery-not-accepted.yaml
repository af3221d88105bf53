# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: recovery-not-accepted
scenario: 5f823ae204e570b59203d3f1a85f46a7
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.1.0', why: 'New: a recovery that fails after the log was read and applied.'}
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
    events: 2834
    fingerprint: 510a64a4679c0d0281092090be62957a
    layers:
      F1: 85644070eee1b4de45076563bc755ab6
      F2: 72ef8f75190b86a375bee8f7ff080929
      F3: 0d2a2c0c0f167bf58f901f32542820c5
      F4: 283ad1e7a07866900a3f91855dc80c55
      F5: 1619ca398fe8c0feae697c9184c78422
      F6: 8e22b9513da6709ebd1a94e0c711d35d
    spacing: 128
    points: [
      40ff901d4cd5939a, 270ac29c4cd5939a, 909a43cd4cd5939a, 55bad7854cd5939a,
      f39420db4cd5939a, 10f4dfb64cd5939a, 783b482081f9945d, 7e42fec1e9f3ed0d,
      53a861b3d5c53ed4, 1c2fdbdf2a9cc309, a86583a2a9b8cddd, 1f7a958eb031f47f,
      6cf2a3c46cd3477c, ad878c426cd3477c, 5cde053d6cd3477c, 56dfb02c6cd3477c,
      46f798406cd3477c, 7790132e6cd3477c, c3bcbdea6cd3477c, 79a9753c6cd3477c,
      84fe13a66cd3477c, fd769d1a6cd3477c]
metrics:
  events: {values: [2834], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [445520903415], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59034644867], better: lower, tolerance: 1%, gate: false}
  delay: {values: [386486258548], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [386486258548], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [100], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [340373653278], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [100], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3519346066366], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809323139468], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1710022926898], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [976], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [164323], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [640000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [164323], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [147], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [26936234551], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [379254957430], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [1331495512518], better: lower, tolerance: 1%, gate: false}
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
