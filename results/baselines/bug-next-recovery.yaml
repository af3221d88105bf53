# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-next-recovery
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.045 slot-h, delay: 1.508 min, written: 9.069 KiB, requests: 23, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.045 slot-h, delay: 1.508 min, written: 9.069 KiB, requests: 23, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.045 slot-h, delay: 1.508 min, written: 9.069 KiB, requests: 23, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Model 20: restarts, failed recoveries and failed flushes follow the replay on Flink.', bad-runs: 100%, lost-work: 0.045 slot-h, delay: 1.508 min, written: 8.613 KiB, requests: 23, seeds: 1, model: 20, recoup: '0.16.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.045 slot-h, delay: 1.508 min, written: 8.613 KiB, requests: 23, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9b5dab8e394e1f86b84a1e316b9f093b
passed-as: 'dbfefe0b0219e1f4b5c33f719a2a1fdf'
scenario-file: '../../scenarios/bugs/next-recovery.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: TIMEOUT
    events: 68
    fingerprint: eb2f6a580d72eb1ba82bd50256efe231
    layers:
      F1: 75485d0536a45b2205d59138c34697c3
      F2: fb5b5a00968b6eb712ba52ce3769694a
      F3: a27e9aa1ee5b232a11597d3c436b4d92
      F4: 998aafa1d240e153b70747969af2188f
      F5: c694a6dfce7b230423609c179fa48c25
      F6: 0adccc9d3c9da5faa332404a459d393c
    spacing: 16
    points: [
      3482d8c60b6f5c5a, c9ad5f24a083f9c4, fbda330046d46b9c, c1998b54d1c12e1f]
metrics:
  events: {values: [68], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [2507020000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [90501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [2416519000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [90501000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [0], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [5], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [2], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [2423020000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [2], better: lower, tolerance: 1%, gate: true}
  busy: {values: [161999500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [161999500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [12001500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [8820], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [8820], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [23], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [2466020000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [31000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25196176], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25196176], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [41999500000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [120000000000], better: lower, tolerance: 1%, gate: false}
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
