# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: lost-initialization-hardened
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0.1667 min, written: 3.271 KiB, requests: 24, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0.1667 min, written: 3.271 KiB, requests: 24, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0.1667 min, written: 3.271 KiB, requests: 24, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0.1667 min, written: 3.271 KiB, requests: 24, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: c9c8418a89d7c4f6403207aeeaac9b0f
passed-as: 'dc17706a0fc1b3ea90104652233e4c3b'
scenario-file: '../../scenarios/upstream/lost-initialization-hardened.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 91
    fingerprint: d771dd5f7a5b3715239f5b946734c8c0
    layers:
      F1: b1d5ea86e7786adddbdd28f70e9f688d
      F2: 4f5e85d7d771082b8c470badd9ed9312
      F3: 9fbd64c268599a00770689136dfc975c
      F4: 7e1d592637deae6d58a34997591609cd
      F5: c28fe89e326a69003328410664bc65d2
      F6: c01f98f9aea48ed1915540dd01cfd426
    spacing: 16
    points: [
      371e2930b1ced938, 47832538b61b9ec9, a05ac98315e73df0, ae7c1f698addb750,
      67792b8219726d45]
metrics:
  events: {values: [91], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [45000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [12], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [14], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [160000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [160000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [17], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3350], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [2000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [3038], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [6], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [6], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [24], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [35000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [12582912], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [0], better: lower, tolerance: 1%, gate: false}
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
