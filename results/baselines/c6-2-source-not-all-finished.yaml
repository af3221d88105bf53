# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c6-2-source-not-all-finished
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.004167 slot-h, delay: 0.4167 min, written: 121 KiB, requests: 18, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.004167 slot-h, delay: 0.4167 min, written: 121 KiB, requests: 18, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.004167 slot-h, delay: 0.4167 min, written: 121 KiB, requests: 18, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.004167 slot-h, delay: 0.4167 min, written: 121 KiB, requests: 18, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 8fe22e9ccdee7e1912698bafb54d5c0a
passed-as: '4a94bef7bd0c4276942e3c128cfbf08c'
scenario-file: '../../scenarios/upstream/c6-2-source-not-all-finished.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 104
    fingerprint: 2c047bf90b240f62cb8cbcd4e1840eaa
    layers:
      F1: 6fe732579f1993b7f8b6329540f82195
      F2: 3fd7ce78b1ce2ef61e135982114e3080
      F3: b0eff2d5983c0a9911715692b1f3adb4
      F4: 711b11b14b689c9fc8a3160f2741b9c3
      F5: a13bc02ea3ad53b3f12969eb6dc85c5c
      F6: 832bb4d9c7488077c43192b997bc7a83
    spacing: 16
    points: [
      c3402d5f436cda76, bdd06a2d436cda76, 909d1416318dfe64, 2b1b0d6e52199271,
      5d895f92a5e3930a, 0f27ba73ccab8d03]
metrics:
  events: {values: [104], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [65000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [40000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [25000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [16], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [17], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [265000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [250000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [15000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [5000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [18], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [123859], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [16], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [67296], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [85243], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [18], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [55000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25413230], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25413230], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3811], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [5242880], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [15000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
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
