# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q88-defaults
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.7493 min, written: 12450 KiB, requests: 112, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.7493 min, written: 12450 KiB, requests: 112, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.7493 min, written: 12450 KiB, requests: 112, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.7493 min, written: 12450 KiB, requests: 112, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 3ae8fd4cb4cf5c12e2f4a1c013e8dc1f
passed-as: '28f1046de7efc9a86b349a087b99cef3'
scenario-file: '../../scenarios/tpcds/q88-defaults.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 17715
    fingerprint: 215ee0867e5b2d5fc6f2475cf4a9a9bc
    layers:
      F1: 4f2579fa92f304641045abad6635fed9
      F2: 48850b54f260934c660c83d59ab1e1f3
      F3: 705e05e9b8a07b65c21a24e81dd23ab4
      F4: 67f99f9007b212a28f26812ce3fcd2da
      F5: 2078a52f958f16374d24d000bc715449
      F6: 6d2ede72376179700a0fd179d13a9375
    spacing: 1024
    points: [
      0c11c976cf0a186f, e5a796301fbe5980, c72b2e92fc205534, b3d1cc079514c905,
      ecc7e649c62a23a7, c5975662c62a23a7, 0598cece72c038d4, 773f88b22c6fcb82,
      41f173a8d112ff1a, 6be0ac1dd37d6772, 0b8d6bd3ba3640f5, 07ee6da10f95b914,
      6d9b7d958b87eb4a, 5603d21fce429623, f0b4ea7d657f34bd, 130a9208e426f69a,
      5de86eddf89a3c09]
metrics:
  events: {values: [17715], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [290351075607], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [245393317594], better: lower, tolerance: 1%, gate: false}
  delay: {values: [44957758013], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [44957758013], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [3472], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3488], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39814609521], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3934991921091], better: lower, tolerance: 1%, gate: false}
  useful: {values: [3852698776483], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [82293144608], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [609752374640], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3498], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [12749144], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [49], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1148664], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4827166], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [44], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [44], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [112], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [250533542882], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [487821291], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [58956585], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [57819505], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [216928], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [89600], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [82293144608], better: lower, tolerance: 1%, gate: false}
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
