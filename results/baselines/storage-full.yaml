# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: storage-full
scenario: 101f77f3aede73e06cb22167afced4d2
scenario-file: '../../scenarios/storage-full.yaml'
not-simulated: []
recoup: '0.6.0'
model: 9
reasons:
  - {recoup: '0.5.0', why: 'Model 8: timed storage faults.'}
  - {recoup: '0.6.0', why: 'Model 9 simulates REPORT-RACE and NEXT-RECOVERY.'}
  - {recoup: '0.6.0', why: 'Baselines of version 6.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1969
    fingerprint: dfbbc582022255310aff3c9e62e0b2e4
    layers:
      F1: 083db33d98f650ea9f3d65a9068ee896
      F2: bfc6c94ce870aa6fb5cb90891640d550
      F3: 93f99ecf979da019578b96ad7d3d8ddd
      F4: c05c5dce1e553cfdf0459036b6989f59
      F5: c4a91b774766b37e8de53b6475b53cc5
      F6: 4efa544b566c882cb8c76107b72733a5
    spacing: 64
    points: [
      400555e559fddb26, b1bf93621f61b91d, 190d59bd1f61b91d, 69f042691f61b91d,
      d5c302921f61b91d, e76b561c1f61b91d, 49f7a14d1f61b91d, 67e443c11f61b91d,
      c99bfce71f61b91d, 227f344b459f46fa, 3bf6f0e8459f46fa, 39a48b41459f46fa,
      949fe4f3459f46fa, 715802cc459f46fa, a1f2eda492ed368b, bdedd80392ed368b,
      81b892e992ed368b, ade3706092ed368b, 7aba1d1192ed368b, 43db8d9392ed368b,
      d02b629e92ed368b, 7dadd3de92ed368b, 412f29fb92ed368b, bdb5a6b516e9ae1b,
      dc667f92d942a0fb, 4676b5fbd942a0fb, 7d94ec88d942a0fb, 74877ff86937a0ce,
      5d384d6e26fa3f7a, 127f40b2bbeab670]
metrics:
  events: {values: [1969], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [144489565289], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [85459570048], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [85459570048], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [100], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39344040023], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [100], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3519559281108], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1710129534269], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [147], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1172252], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [654192], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [84039652106], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [21120201749], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27199716], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1234803095], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [962177478558], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [369424641331], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
