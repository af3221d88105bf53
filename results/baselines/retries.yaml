# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: retries
scenario: 8c249896aef19c2b5b19a252afd17093
scenario-file: '../../scenarios/library/retries.yaml'
not-simulated: []
recoup: '0.8.0'
model: 12
source-digest: '9d4408a00c0acc9b'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Storage faults pass through the client of HDFS and S3.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.7.0', why: 'Late snapshots expire, and a rejected master withdraws its claim.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
runs:
  - seed: 1
    state: FINISHED
    events: 1997
    fingerprint: 8a88eac72cf6bc2fe88d7506ef75c914
    layers:
      F1: afa527b8d5dcabe3911e539b058cc175
      F2: 4ba260f18434fed32975ae1e1f7795a4
      F3: 2a67066694b32ddafb1ce06f9f552350
      F4: 5a507fe9d698a5ed5c5d1fdcb85190ae
      F5: 438b14891b08ca8ae6b991e00b5fc2bf
      F6: 01661f8a8b0455908f841d7013040d86
    spacing: 64
    points: [
      509bc7d4888e7a3b, ca5820909d2aedcf, 5504e6f7c7b5ae8b, 56a2d358e2c6a525,
      f51b10ca30db68eb, dc3d9ad1b1f080db, 473c31a1fae7eead, fc3c384806b4769f,
      1834a11bdc15e214, 4de12cde9fc666b7, b0e3fdbc865f612f, ba7e32e74b74b628,
      07e237c1c431ec43, c9f7e041b2a431ff, c4797bd9f0d43351, f589dc2d8d53f0f9,
      79924a09120df4df, 65a7f5a0c8345452, 94124e93461a05fb, ae2f423dfc027e19,
      879807156b5ebdb2, 167b32abc09b51a7, 4a434b6af120ab38, df39cbbdcace1fd1,
      cbd0456b6a453567, 003860d6b04db166, 7fd1e0c28cd2f14c, fc696db0baf821cb,
      48d06602eabccf39, 378da28ad5fb7f9b, f76c6cf278c93394]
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
