# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: unsynced-files
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 1.753 slot-h, delay: 5.236 min, written: 1026 KiB, requests: 369, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 1.753 slot-h, delay: 5.236 min, written: 1026 KiB, requests: 369, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 1.753 slot-h, delay: 5.236 min, written: 1026 KiB, requests: 369, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 1.753 slot-h, delay: 5.236 min, written: 1026 KiB, requests: 369, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 6235423bc0292ac88420d6f30891d1c8
passed-as: '6bc99ed1d152e59fc08acfe8ca372601'
scenario-file: '../../scenarios/library/unsynced-files.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 3
    state: FINISHED
    events: 2712
    fingerprint: 86e0190377b821a01aa938f64d4f4c6f
    layers:
      F1: fa03ed328cec0977c59f335f51286e63
      F2: 98f7499f1237baaed51d0e798013611a
      F3: 72a6d4f950ce0f16552f328f22c22735
      F4: f7b11e8858acde949f71cfc5d467c6ae
      F5: 114bca2e0a9cbdd3ba9b169d010b8e42
      F6: f79a7b10164fb8687b3ec7b646701007
    spacing: 128
    points: [
      e23b08bafe6c99c3, fba0b2c902acebb7, d940633996550c74, 6b7d4523b86c8143,
      1a7c4c2901cf3aff, d3143613fc821bde, 1ac493229ce04f01, 197b223bf05124cd,
      730bd6e4d9584e10, 08a56dec6da9a028, bce7164211f80b85, 97f47cdfa25185d4,
      98716baea25185d4, 6207eb57a25185d4, 35f58bcea25185d4, e5d2e7ffa25185d4,
      d3ca0083a25185d4, f77f1330a25185d4, 0e84bac3a25185d4, 50b5e0aaa25185d4,
      3b9dfc18a25185d4]
metrics:
  events: {values: [2712], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [649125048131], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [334985522377], better: lower, tolerance: 1%, gate: false}
  delay: {values: [314139525754], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [314139525754], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [683], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [305], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [27764952527], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [305], better: lower, tolerance: 1%, gate: true}
  busy: {values: [13432257334169], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7121774084817], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [6310483249352], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [320452586208], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [310], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1050938], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [175], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [175], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [74], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [3034816], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [40111], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [175], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [175], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [1], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [369], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [286374573227], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [335986890870], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [286261248], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [194563692983], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [6115919556369], better: lower, tolerance: 1%, gate: false}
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
