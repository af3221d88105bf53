# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-twice-closure
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.01076 slot-h, delay: 0.9498 min, written: 22.09 KiB, requests: 27, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.01076 slot-h, delay: 0.9498 min, written: 22.09 KiB, requests: 27, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.01076 slot-h, delay: 0.9498 min, written: 22.09 KiB, requests: 27, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Model 20: restarts, failed recoveries and failed flushes follow the replay on Flink.', bad-runs: 0%, lost-work: 0.01076 slot-h, delay: 0.9498 min, written: 22.09 KiB, requests: 27, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: f86daefa822773f13b070a72727763e4
passed-as: 'bcbaf2fae0e7644bdb3d1b28b1df8295'
scenario-file: '../../scenarios/bugs/twice-closure.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'fa7b9df453e1124f'
runs:
  - seed: 1
    state: FINISHED
    events: 83
    fingerprint: cb8e4ebf66381dae67121772a39c1657
    layers:
      F1: 2b0ea1dc4a26efa6e9b26221fb9e4779
      F2: f54f6516a84c0fd845d7ef5ac4b7b1d0
      F3: 9332f905fac32f2bc42f2c2dce4bd025
      F4: 4698f40650d0c4c9f850ff19fb09ba8b
      F5: 1c9341e92059a4b82b34890ffa236d8e
      F6: b16cc8003e706c5f4b7f41a895b79018
    spacing: 16
    points: [
      083b6fbcdb825475, 053a848983d16323, ffc4a255539276dd, 6ae27cf469fc7357,
      45ee12c8fde83c78]
metrics:
  events: {values: [83], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [127490545534], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [70501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [56989545534], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [56989545534], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [4], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [10], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [2], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [5011000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [178738000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [140000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [38738000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [8001000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [10], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [22625], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [8312], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [8], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [8], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [27], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [122479545534], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [11000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25204368], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25204368], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2097152], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [9739000000], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [8999000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
