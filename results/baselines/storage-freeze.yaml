# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: storage-freeze
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 2.021 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 2.021 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 2.021 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1966 slot-h, delay: 2.021 min, written: 729.8 KiB, requests: 29, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 1a12e5d04140fe180a3ee62661ee575c
passed-as: 'a670d0564f63e31be023950270317a2e'
scenario-file: '../../scenarios/storage-freeze.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1178
    fingerprint: 6e1c4200f05070e586660071dfe479bd
    layers:
      F1: 5fd16ecef7ba19a1c2b89b00ed7aa479
      F2: 0b0baa48a472988a32740fa0766ccc28
      F3: 354401da1200456318c6f475a7eaf03f
      F4: b2db0693dd0cedf62682ce3d5dcd0a9f
      F5: abdc1d8a28015bb3d48342733f99a0ca
      F6: 54f64e0acc7338b24335e049d3f7ef7a
    spacing: 64
    points: [
      7fbdb20959fddb26, 2822e04b1f61b91d, 4d9a5c621f61b91d, 46770e7f1f61b91d,
      bb8d0aec1f61b91d, 3af530001f61b91d, 96a0738e1f61b91d, 29079e321f61b91d,
      9ce5ca9c1f61b91d, c4697b79d8d8a908, 428c6271d8d8a908, e3b0bad2d8d8a908,
      837f6d68923cdb25, d4ef961a923cdb25, e652aaa2f2ca13fe, f906bb92f2ca13fe,
      03350ae512ef5fb2, 2ba05ef47ea2937c]
metrics:
  events: {values: [1178], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [180274502568], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [121244507327], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [121244507327], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [20], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [102068136608], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [20], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2517207538381], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [707777791542], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [151], better: neither, tolerance: 1%, gate: false}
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
  protection-recording: {values: [78203442756], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [26742512], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [329250377162], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
