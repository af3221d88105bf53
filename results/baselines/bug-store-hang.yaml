# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-store-hang
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.004009 slot-h, delay: 0.3428 min, written: 4.821 KiB, requests: 30, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.004009 slot-h, delay: 0.3428 min, written: 4.821 KiB, requests: 30, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.004009 slot-h, delay: 0.3428 min, written: 4.821 KiB, requests: 30, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.004009 slot-h, delay: 0.3428 min, written: 4.821 KiB, requests: 30, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 97651ab603f93d95d70f000abdf3a13a
passed-as: 'd9162ce3218a679bcbd461c6d7715bfd'
scenario-file: '../../scenarios/bugs/store-hang.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: TIMEOUT
    events: 34
    fingerprint: 916fb681468e5ebbb8fb79c3c5e7c1b9
    layers:
      F1: 6f5ea0f4e294d1b01b430dc3be4fd8b4
      F2: bb712d8e3fa3b067f33e5049583209b5
      F3: d2fc8a9d7177d26f89640e6d37d3e00f
      F4: 961a5b62c39d6563afa4e63f42b47e19
      F5: 92b45fbe6b98eb27379c5cb8ca47fd38
      F6: f2edebef9ae090e387c775496a82688d
    spacing: 16
    points: [
      71c64e33fa3c3862, 0bdfd9c5df89f3fc]
metrics:
  events: {values: [34], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [1107378081580], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [20568904079], better: lower, tolerance: 1%, gate: false}
  delay: {values: [1086809177501], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [20568904079], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [2], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [1092378081580], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [14431595921], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [14431595921], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [4937], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [1], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [3843], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [30], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [84800], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1102169442026], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [208639554], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25185096], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25185096], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [4431595921], better: lower, tolerance: 1%, gate: false}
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
  lost-work.job-failed: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
