# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: retries
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.3348 slot-h, delay: 1.228 min, written: 382.5 KiB, requests: 115, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.3348 slot-h, delay: 1.228 min, written: 382.5 KiB, requests: 115, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.3348 slot-h, delay: 1.228 min, written: 382.5 KiB, requests: 115, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.3348 slot-h, delay: 1.228 min, written: 382.5 KiB, requests: 115, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 8c249896aef19c2b5b19a252afd17093
passed-as: '7138185c07003a36f46d8aea66f0aafc'
scenario-file: '../../scenarios/library/retries.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1995
    fingerprint: e7f2d5e95c9a2024a560354ed258a8e7
    layers:
      F1: aaeb3cc400ae4ed244b6df39e88d735a
      F2: c72720e07c8001c497943f3a88f808c8
      F3: 8b2e731a6b4f1a76f310e66f922fda4c
      F4: aa1014658ed8b8fb99a3a1cdaf40a586
      F5: 0439be9f649cd21192a5ca3122081964
      F6: e9320939dca05cb1640a1c0739cd78b0
    spacing: 64
    points: [
      2ea3bdb2fc4c9f83, b46cd6184997c61a, 8ac5a0abcdf86c63, c85aedc8ecbcca1a,
      a2a1fb084c1b0da2, f6383b89feef3331, 049093355a1a07f2, 0fa8d688e0bad962,
      d12fb1566832a90a, 94de086259110d28, 2f658f06808bd3d7, c778aac7ea780da0,
      19510cd71ee5d4cc, 01d81ee1ba12d0f6, f9c0fba47960a1ea, c01ad28c76b1eb29,
      caf6ea15cd3d32ff, c14677162c89559e, 85ce3de1dfe788a0, 90dfebd1c35b39be,
      b7b23920e4450ddb, d017e9938580db25, 3bf2f1562d6bf1bb, 81701050844bb229,
      349ee07580380f65, dbefa56c6b5b25f7, fadf0d10f58fe5a7, 53319fcb9c9dafd4,
      bb36e95bd13d84ca, 0783e8d188bf4e77, 79d3d2d0c6735474]
metrics:
  events: {values: [1995], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [399340532818], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325665916514], better: lower, tolerance: 1%, gate: false}
  delay: {values: [73674616304], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [73674616304], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [428], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [50], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [22697561216], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [50], better: lower, tolerance: 1%, gate: true}
  busy: {values: [8249139139021], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1205239216904], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242390885175], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [637], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [391651], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [201], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [201], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [244096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [194590], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [201], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [201], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [27], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [115], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [304800], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [313083247753], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [67731855281], better: lower, tolerance: 1%, gate: true}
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
