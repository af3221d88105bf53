# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: storage-full
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 51, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 51, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 51, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Model 20: restarts, failed recoveries and failed flushes follow the replay on Flink.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 50, seeds: 1, model: 20, recoup: '0.16.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 50, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: eaa0853b75558f605eb5cff20b7e063d
passed-as: '88d35c47d7009bdaafb2089a10086295'
scenario-file: '../../scenarios/storage-full.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1966
    fingerprint: d5cb15301fd4464dbbc94643d28728b6
    layers:
      F1: 101335e7a10db01d35bb6cc18efe058a
      F2: 0090157f0e12d1eeca32e6873033557a
      F3: 43e16d79d959baf7eb380f741ac0ca76
      F4: da3c4a5db40b7fe2329274db50063618
      F5: 06dc7cb50bcde0275b29d5f28cb235dc
      F6: 54ed26184d4dc936bb2657d5330b8b55
    spacing: 64
    points: [
      9eebd9bc59fddb26, ad365e9b08806b09, 9bfb380b08806b09, bb889d8908806b09,
      64e360f908806b09, 802250c108806b09, a8dce7a908806b09, de32dd4d08806b09,
      cfb8db1308806b09, 4ce1d3a9064df172, b0b5c934064df172, 027dfd75064df172,
      a9da8b1b064df172, 927634db064df172, 999ca00af2cdc7b9, 878e795df2cdc7b9,
      57ee0902f2cdc7b9, ca5b04b9f2cdc7b9, d01c0a5ff2cdc7b9, 4a0549f1f2cdc7b9,
      ca448dfaf2cdc7b9, 395860eef2cdc7b9, 9e12aa7df2cdc7b9, 1aa1f07b0365be6c,
      43b2efb44d9cbaff, e7269b974d9cbaff, ec1265a14d9cbaff, fb43c3545e689244,
      c116386ace1d37c5, 58dd11ff9ec8873a]
metrics:
  events: {values: [1966], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [144479622499], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59027172037], better: lower, tolerance: 1%, gate: false}
  delay: {values: [85452450462], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [85452450462], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [100], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39336920437], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [100], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3519559281108], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1710129534269], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [147], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [747274], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [18], better: lower, tolerance: 1%, gate: false}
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
  io-requests-append: {values: [20], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [18], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [50], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [84037484257], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [21112426808], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27358540], better: lower, tolerance: 1%, gate: false}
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
