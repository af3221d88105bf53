# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: node-loss
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.9996 slot-h, delay: 21.77 min, written: 91.07 KiB, requests: 35, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.9996 slot-h, delay: 21.77 min, written: 91.07 KiB, requests: 35, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.9996 slot-h, delay: 21.77 min, written: 91.07 KiB, requests: 35, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.9996 slot-h, delay: 21.77 min, written: 91.07 KiB, requests: 35, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: d6bb47fc05e99602936331a9660cf541
passed-as: '30be44b4aef4af979d4e97e9beded6b2'
scenario-file: '../../scenarios/node-loss.yaml'
not-simulated:
  - 'resourcemanager.taskmanager-registration.timeout = 5 min'
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 150
    fingerprint: 99d98c6a2a68d3669994ed1c5815af00
    layers:
      F1: 5395e818bb88712b6b5c06abffb9b940
      F2: 24dfac7a10c072cf77c95428d3627c1a
      F3: 34b3b1a1efba7d9f708228159293971d
      F4: a31da18c28d9bca198f486b21bfd55d7
      F5: 6c0f9c20a3a18682398cf8277663c52d
      F6: a6ca41b89b3fe408f3f63b00e05f26bd
    spacing: 16
    points: [
      a243372e66f55023, 3cb2c59166f55023, d39262a4a7c3c2e7, 3469ccb905547aba,
      9c4566c5419de191, fdb39875324a295d, ca62d0b1324a295d, 46401161f564e956,
      d9b1d0b86718f02c]
metrics:
  events: {values: [150], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [2507181180686], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [1200754423204], better: lower, tolerance: 1%, gate: false}
  delay: {values: [1306426757482], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [1306426757482], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [24], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [36], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [4], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [706114363283], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [4], better: lower, tolerance: 1%, gate: true}
  busy: {values: [13198495153592], better: lower, tolerance: 1%, gate: false}
  useful: {values: [9600000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [3598495153592], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [228657140490], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [30], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [93251], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [53979], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [35], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1801063894199], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30011118162], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25373865], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25373865], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3811], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [402653184], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [2398495153592], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [1200000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
