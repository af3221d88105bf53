# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: storage-outage
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.02583 slot-h, delay: 2.286 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.02583 slot-h, delay: 2.286 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.02583 slot-h, delay: 2.286 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.02583 slot-h, delay: 2.286 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: b001a5b88547b8d0f2315df250fca4c0
passed-as: 'd3d7f33e77abe18a1bf4f1c7c331a252'
scenario-file: '../../scenarios/storage-outage.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1177
    fingerprint: 2e058688f7ac03028c1a8be046a86bc8
    layers:
      F1: 4b7f8f119b3821c2a6fc6f17205e13e3
      F2: 247ca5b63379e4ef7e8fee2e4437e9da
      F3: 0f0bbe9b11ddae2a5c1484b7ebd4fd31
      F4: f9e1974059b96397ad65699bead5cef2
      F5: 794c6e7a63f99122641f4f44cfe24b76
      F6: 3d9731313ce0763d8f9967f92b77f8d6
    spacing: 64
    points: [
      0bf442cd59fddb26, 9c3541911f61b91d, 39e244091f61b91d, c048956e1f61b91d,
      3d8ed88a1f61b91d, ef8c0b691f61b91d, 1f7d723b1f61b91d, 745059781f61b91d,
      07b18e7c1f61b91d, bb43bc0fd8d8a908, 962415cad8d8a908, 9f22a481d8d8a908,
      1f168df7b9913141, e2692b5430c761e3, 30cf0d7e05c75a44, f36c54bc05c75a44,
      bab854ec456685b6, 47f76f48adc1bb1f]
metrics:
  events: {values: [1177], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [196218933115], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [137188937874], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [137188937874], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [6], better: lower, tolerance: 1%, gate: false}
  outage: {values: [134613942764], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [1902429551239], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [92999804400], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [674078199712], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [747354], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [591306], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [18], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [18], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [29], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [61602067147], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [26742512], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [92999804400], better: lower, tolerance: 1%, gate: false}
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
