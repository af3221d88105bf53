# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-reg-twice
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.01033 slot-h, delay: 0.716 min, written: 4.821 KiB, requests: 12, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.01033 slot-h, delay: 0.716 min, written: 4.821 KiB, requests: 12, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.01033 slot-h, delay: 0.716 min, written: 4.821 KiB, requests: 12, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.01033 slot-h, delay: 0.716 min, written: 4.821 KiB, requests: 12, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: aa32a565b9767b583cb97cdd3b46316c
passed-as: '19483be86d78755e6b026d6af4268022'
scenario-file: '../../scenarios/bugs/reg-twice.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FAILED
    events: 32
    fingerprint: 1e3790bc1004aef74e0fb9101de27faf
    layers:
      F1: c48332c84ea4caa5e05920043d6ad376
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: 547a9623f8fd65597f7f84f09d64ed8d
      F4: cd5e11a4d53a295d7fde49b78a492963
      F5: bb79938aabbd617c5d25813d848737be
      F6: 9c8f0b77abee5987d1aa7f23f17575e8
    spacing: 16
    points: [
      eae4e8b21d40c190, 7ed2b275dd75c3b2]
metrics:
  events: {values: [32], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [42961500000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [20501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [22460500000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [42961500000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [5011000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [37199500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [37199500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [4937], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [1], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4937], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [12], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [37950500000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [11000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25185096], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25185096], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [22700000000], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [4499500000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
