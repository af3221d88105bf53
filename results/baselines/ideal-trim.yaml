# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: ideal-trim
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.002083 slot-h, delay: 0.2917 min, written: 118.6 KiB, requests: 84, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.002083 slot-h, delay: 0.2917 min, written: 118.6 KiB, requests: 84, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.002083 slot-h, delay: 0.2917 min, written: 118.6 KiB, requests: 84, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.002083 slot-h, delay: 0.2917 min, written: 118.6 KiB, requests: 84, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 0eba985d8f35c8a6b91339c97c633702
passed-as: 'f995974d4c392c72753966129ca6e79e'
scenario-file: '../../scenarios/ideal/trim.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 242
    fingerprint: 551e458658526cd0ea0e35ef8cb229d8
    layers:
      F1: 5efabdc000850c53b9244915d82cfa67
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: 94acef9d89a2d1d106a41cfc4717b3bf
      F4: 613e0866e94aec6786dc0ed0633f24ef
      F5: a7da16348e40cb513203686dc9e34ad8
      F6: 3e19cad0cc1e4135beeab5398faa3482
    spacing: 16
    points: [
      53c6ef80eb074fa0, 9438bfdaa75ed148, d8719afb29454ff5, 2426a41a8a2ab525,
      3664d8ee0cdcdebc, 5c199d2a2c7dffa4, df7bb500b5e2d68c, 872e38ecc9fca700,
      f7925366a1138be1, 337038cf31f081f2, 51b758031322b3d2, deeb525e3093ba9f,
      6754aa58653c1a64, ee4e190b601f99f1, 6058c0079adb55ce]
metrics:
  events: {values: [242], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [47500000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [30000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [17500000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [17500000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [30], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [38], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [7], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [7], better: lower, tolerance: 1%, gate: true}
  busy: {values: [37500000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [30000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [7500000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [500000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [38], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [121415], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [38], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [38], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [59292], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [38], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [38], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [84], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [37500000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25411584], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25411584], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [500000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [7000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
