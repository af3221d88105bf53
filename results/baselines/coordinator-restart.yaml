# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: coordinator-restart
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.0945 slot-h, delay: 6.246 min, written: 2.357 KiB, requests: 38, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.0945 slot-h, delay: 6.246 min, written: 2.357 KiB, requests: 38, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.0945 slot-h, delay: 6.246 min, written: 2.357 KiB, requests: 38, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.0945 slot-h, delay: 6.246 min, written: 2.357 KiB, requests: 38, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 73ddb5ba67968345df4ffcbc0c7a0bae
passed-as: 'c4d3c8d431cbc8488b7500b5e5e5924a'
scenario-file: '../../scenarios/library/coordinator-restart.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 92
    fingerprint: a3cd95e45e39cf5322cd3e2e1378a3d9
    layers:
      F1: 9a5f90b6d0edf61379c747dfcf19f002
      F2: 55717327f65bcfe4f6858a939e5647ca
      F3: 22073b15fd7a5a402a31eb5de08ea450
      F4: b4d57d0881de5ba452daca56c8d92aae
      F5: c3b6f71b3ce71db60159d91c884ae745
      F6: d81957cf9964b1480598b474d0ffb9c8
    spacing: 16
    points: [
      92f72908f2d230fc, fdb58905ce5a808c, dc54db3466940006, 7ee566b4e5743023,
      a1250ecf25f341b0]
metrics:
  events: {values: [92], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [737767957953], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [363010417585], better: lower, tolerance: 1%, gate: false}
  delay: {values: [374757540368], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [374757540368], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [4], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [10], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [3], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18537912419], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [702202169996], better: lower, tolerance: 1%, gate: false}
  useful: {values: [362000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [340202169996], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [18536912419], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [13], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [2414], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [11], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [11], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [834], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [11], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [11], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [38], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [719221627949], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [20900220], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [140961587581], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [17240582415], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [1000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [1000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [180000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
