# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: ideal-waves-recovery-off
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.03889 slot-h, delay: 0.75 min, written: 0 KiB, requests: 0, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.03889 slot-h, delay: 0.75 min, written: 0 KiB, requests: 0, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.03889 slot-h, delay: 0.75 min, written: 0 KiB, requests: 0, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.03889 slot-h, delay: 0.75 min, written: 0 KiB, requests: 0, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 73d0d9df7afb529c75fe014f90336b2a
passed-as: '2b080dcf4466cf2633e00597f7c7af8c'
scenario-file: '../../scenarios/ideal/waves-recovery-off.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 125
    fingerprint: b341d4126a6b8387ac3e4e54fe77966a
    layers:
      F1: 6a91a72213f3f76c471b2ae4cc238ad1
      F2: e0df3d7ff56eb08dcf16bc006750fb5c
      F3: 99aa06d3014798d86001c324468d497f
      F4: c7a34492e0c8d2bc0137c64bdcc9927d
      F5: 2c0a8a99dc147d5445c3b49d035665b2
      F6: 6c2cd2a2c99e745d1c2193d2fd06cc51
    spacing: 16
    points: [
      bcc6e516a4faafd0, 518241eca4faafd0, f0c388cab4b1d0dc, 40433c74b4b1d0dc,
      41003badb4b1d0dc, 56ab34a4b4b1d0dc, 65d578e7b4b1d0dc]
metrics:
  events: {values: [125], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [105000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [60000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [45000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [45000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [24], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [40], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [12], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [12], better: lower, tolerance: 1%, gate: true}
  busy: {values: [380000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [240000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [140000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [0], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [95000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [4194304], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [120000000000], better: lower, tolerance: 1%, gate: false}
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
