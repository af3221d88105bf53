# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: storage-slow
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2118 slot-h, delay: 1.497 min, written: 790 KiB, requests: 33, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2118 slot-h, delay: 1.497 min, written: 790 KiB, requests: 33, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2118 slot-h, delay: 1.497 min, written: 790 KiB, requests: 33, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2118 slot-h, delay: 1.497 min, written: 790 KiB, requests: 33, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 5d93af511d2d2c6925995bd6ce4589c0
passed-as: 'd47dfce33a1dd6c31706ed323e3124a6'
scenario-file: '../../scenarios/storage-slow.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1188
    fingerprint: 7a0efa3b8fb30784c499cc072a72c284
    layers:
      F1: 214b8fc126e379f2235b775c4e09606f
      F2: 85f28acb2bca9ca3293f799fb124f5a4
      F3: 1001d1bb393c213cc1d2b1e72597e008
      F4: 976233f290b0d88211307d98130d5700
      F5: d062a409f828610dc7463c6125574aa2
      F6: 367363c21fdc42d151cc27953abc8849
    spacing: 64
    points: [
      400555e559fddb26, b1bf93621f61b91d, d5cad7151f61b91d, f26825401f61b91d,
      6f1ca5fe1f61b91d, e84f530c1f61b91d, a5d29e1a1f61b91d, 78ceb9931f61b91d,
      098b00d51f61b91d, cf5c2de031350290, cf66345f31350290, f95d2d6e31350290,
      d7fce4a231350290, 973bbf86d718cde3, 592b67a8c081ea52, d597c01061d643e4,
      9d0d16ff651bda10, febbc7556fb4f638]
metrics:
  events: {values: [1188], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [148862240387], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [89832245146], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [89832245146], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [36], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [65310394840], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [36], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2572080357285], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [762650610446], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4427393666], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [167], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [808948], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [23], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [675702], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [23], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [21], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [33], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [83548922343], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [21455545204], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [97087401224], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [219965129398], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [445598079824], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
