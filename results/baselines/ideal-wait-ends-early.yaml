# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: ideal-wait-ends-early
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.3167 min, written: 27.41 KiB, requests: 15, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.3167 min, written: 27.41 KiB, requests: 15, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.3167 min, written: 27.41 KiB, requests: 15, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.3167 min, written: 27.41 KiB, requests: 15, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: ad3ebf045a9bfb38a73a1f0a529d872e
passed-as: 'd0b0a2d93e821a00a3dacfbbde4409a2'
scenario-file: '../../scenarios/ideal/wait-ends-early.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 70
    fingerprint: 072c15dd6d8a4766c389b91469d1a332
    layers:
      F1: d6795818151bb8965c90cd969b5d431c
      F2: d45a88143c105a4a4e0a222b2b17a26d
      F3: 1a4436a2642ab75f783cb80178d0f3df
      F4: 90e3597f806fcca9ef8b904bd8ce9619
      F5: 4b4a88d9c8f0d2e47da727d6e5796e54
      F6: 8533e770bf3c2ac4912a907dada9ce8c
    spacing: 16
    points: [
      f1d2f307be5ae017, 99d1cf661e0cadcb, 3fb85c9d8ea230da, b795e36f8ea230da]
metrics:
  events: {values: [70], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [49000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [30000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [19000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [19000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [8], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [12], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [14000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [140000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [120000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [20000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [28000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [10], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [28063], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [14875], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [15], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [35000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [4000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25237698], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25237698], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3169], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2097152], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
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
