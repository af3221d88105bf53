# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-write-error
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0.9883 KiB, requests: 8, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0.9883 KiB, requests: 8, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0.9883 KiB, requests: 8, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 0.9883 KiB, requests: 8, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 462170f70e4f1a8123513d06e2b54034
passed-as: '0839239f983b4a963ccfb39ae3223146'
scenario-file: '../../scenarios/bugs/write-error.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 12
    fingerprint: 820da66cc685806a39099bc4a41722c0
    layers:
      F1: 6f199e8a80a35977d21a5938f8547c64
      F2: 3258ca92e0a00944b2987a9d949e807c
      F3: b60076b21d69a1cec38650b16e22a13e
      F4: 99aa06d3014798d86001c324468d497f
      F5: 57b0fb0faf7bdf0ca3ff389beb0a296a
      F6: 66ee7dc2cf5023fb5141fdb9ce303873
    spacing: 16
    points: []
metrics:
  events: {values: [12], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [10250500000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [10250500000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [1], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [10000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [1], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1012], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [8], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [9250500000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25174016], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25174016], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [0], better: lower, tolerance: 1%, gate: false}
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
