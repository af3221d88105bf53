# SPDX-License-Identifier: GPL-3.0-or-later
version: 8
baseline: storage-full
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 51, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 51, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 1.424 min, written: 729.8 KiB, requests: 51, seeds: 1, model: 18, recoup: '0.14.0'}
scenario: eaa0853b75558f605eb5cff20b7e063d
scenario-file: '../../scenarios/storage-full.yaml'
not-simulated: []
recoup: '0.14.0'
model: 18
source-digest: '73d966a1b2e186f6'
runs:
  - seed: 1
    state: FINISHED
    events: 1967
    fingerprint: ea1f21a9ceb5c9dc9b7c3de80deefb96
    layers:
      F1: 811acb23d669b2934d79cb94cb9698a3
      F2: 422d31f68b4a13f3f9a5f4e24f9d40d6
      F3: ee12338fa07ce57f17d40b4f2f7f2a8c
      F4: da3c4a5db40b7fe2329274db50063618
      F5: 86333c742cb6409f5b1e76900c795dbc
      F6: 54ed26184d4dc936bb2657d5330b8b55
    spacing: 64
    points: [
      9eebd9bc59fddb26, ad365e9b08806b09, 9bfb380b08806b09, bb889d8908806b09,
      64e360f908806b09, 802250c108806b09, a8dce7a908806b09, de32dd4d08806b09,
      cfb8db1308806b09, 04c9467667ae74c1, a175d5c367ae74c1, f1dd974b67ae74c1,
      df31e17b67ae74c1, 2741dd7d67ae74c1, 90c72700122bc065, 6d874e56122bc065,
      5146a528122bc065, 79e6a8d9122bc065, 6f99e553122bc065, 35b07541122bc065,
      d9a310dd122bc065, 3be2fc9a122bc065, fcbcb534122bc065, 525a53084ff1ae84,
      0b18c518129974fe, ca2690f9129974fe, c4b31d81129974fe, a80acfd863855864,
      af355647d53ebc47, 956bdb93af831c41]
metrics:
  events: {values: [1967], better: neither, tolerance: 1%, gate: false}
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
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [51], better: lower, tolerance: 1%, gate: true}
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
