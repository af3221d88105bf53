# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: retries
scenario: 8c249896aef19c2b5b19a252afd17093
scenario-file: '../../scenarios/library/retries.yaml'
not-simulated: []
recoup: '0.8.0'
model: 11
source-digest: 'a4f15bb669e95ebd'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Storage faults pass through the client of HDFS and S3.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.7.0', why: 'Late snapshots expire, and a rejected master withdraws its claim.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1997
    fingerprint: 60aa3f8c66159e68c82aaaf4dc3cdcbf
    layers:
      F1: dd62a9d5105230de533a6699b70c7bea
      F2: 4ba260f18434fed32975ae1e1f7795a4
      F3: 2a67066694b32ddafb1ce06f9f552350
      F4: 5a507fe9d698a5ed5c5d1fdcb85190ae
      F5: 438b14891b08ca8ae6b991e00b5fc2bf
      F6: 01661f8a8b0455908f841d7013040d86
    spacing: 64
    points: [
      5faf79ca888e7a3b, ca3089a59d2aedcf, c1dd250dc7b5ae8b, 376e4cf0e2c6a525,
      47ff94dd30db68eb, bf47d2feb1f080db, 60ba6c80fae7eead, fe84e80b06b4769f,
      b2c83087dc15e214, 57d289ee9fc666b7, 7bfd4767865f612f, 4049140b4b74b628,
      43cf600ec431ec43, df23d07db2a431ff, 9ab100caf0d43351, 76f2cb148d53f0f9,
      c6105f2c120df4df, 9ac88c79c8345452, 02f33a30461a05fb, ccaa70d5fc027e19,
      9bba9f8a6b5ebdb2, d1875e3fc09b51a7, 20aea9ddf120ab38, 0d3e0b10cace1fd1,
      5fcbd1f26a453567, 577585b3b04db166, 2e2f8f8d8cd2f14c, 928ea3c8baf821cb,
      bfe5943deabccf39, 0f592c99d5fb7f9b, 0f37aae378c93394]
metrics:
  events: {values: [1997], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [399242553319], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325665916514], better: lower, tolerance: 1%, gate: false}
  delay: {values: [73576636805], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [73576636805], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [428], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [50], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [22599581717], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [50], better: lower, tolerance: 1%, gate: true}
  busy: {values: [8249139139021], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1205239216904], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242394095175], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [636], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [391186], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [203], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [203], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [244096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [194077], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [203], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [203], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [14], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [23], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [108], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [292800], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [313148758717], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [67568364818], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [270532608], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [207256663707], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [997982553197], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
