# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c5-3-time-bomb
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.02222 slot-h, delay: 0.5833 min, written: 58.41 KiB, requests: 35, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.02222 slot-h, delay: 0.5833 min, written: 58.41 KiB, requests: 35, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.02222 slot-h, delay: 0.5833 min, written: 58.41 KiB, requests: 35, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Model 20: restarts, failed recoveries and failed flushes follow the replay on Flink.', bad-runs: 0%, lost-work: 0.02222 slot-h, delay: 0.5833 min, written: 58.41 KiB, requests: 35, seeds: 1, model: 20, recoup: '0.16.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.02222 slot-h, delay: 0.5833 min, written: 58.41 KiB, requests: 35, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: f721f8e9c3e3e8a44988206a0b085821
passed-as: '3af19c6268d52fa938fd62339da9a59e'
scenario-file: '../../scenarios/upstream/c5-3-time-bomb.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 144
    fingerprint: 97a6d92f25d7a103fc36bfef114e67f7
    layers:
      F1: fee07549d897440c7da49713765998ed
      F2: 8b5b3f7e8f7902669626d8ac0a76d60b
      F3: f2cc2260440c4f2d14fe1555f6bd29f1
      F4: 2d59df7be34c4076379cb054d0356a2b
      F5: 6046c82cf0e782c334bd5e82c27f6536
      F6: 2c7ebc5c3ed202b67916c0f6789d25a8
    spacing: 16
    points: [
      1ba13481316a984f, 06fb37174ffd89e5, 348dc2c786827e62, e76a6a7286827e62,
      12d56cc852eb202b, 83bcffe216534e41, cefac6852496ed80, ac52bfd9b716907c,
      afb97f8b1bdb8e09]
metrics:
  events: {values: [144], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [70000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [35000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [12], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [24], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [240000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [160000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [80000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [3350320530], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [22], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [59814], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [11], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [11], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [18197], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [11], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [11], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [35], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [60000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25271538], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25264128], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [12582912], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [5000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [40000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
