# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: heap
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 1.553 slot-h, delay: 7.086 min, written: 138200 KiB, requests: 66, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 1.553 slot-h, delay: 7.086 min, written: 138200 KiB, requests: 66, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 1.553 slot-h, delay: 7.086 min, written: 138200 KiB, requests: 66, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 1.553 slot-h, delay: 7.086 min, written: 138200 KiB, requests: 66, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: ff4d045656dd2f7abc12415d7f83b51a
passed-as: 'c25303d442c23dd0a82e49e415fd0806'
scenario-file: '../../scenarios/heap.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FAILED
    events: 480
    fingerprint: cf9dae04eedc07a09b381eeea826b1f9
    layers:
      F1: 49b2260e84f2786f404d2888ffa1c066
      F2: b3790241eee8a7bbfd87a63e0e1da65d
      F3: 19c0f23f6479a8adde9dde95f9e9e83d
      F4: 48f002fb0fd20e8272a96f9a76c6f3d9
      F5: ebbb02a99b1d878137aa3dd591895f28
      F6: 88a08de1f9a723ae7a608d8f7e2bf5bf
    spacing: 16
    points: [
      55ead31359fddb26, 7d2c36426c0a1e7f, 48d59894aad48170, 7647de77996f3734,
      4420e97eef59f69f, 2d0c81d5a48b3b9b, 6d0e9a20b79f575f, cd5c321a8022bee9,
      ac1694e1abb19eb1, 2034e525b76f5677, a63d332b517acae5, e7ab1f5e57190da1,
      11fd187263140aba, 61fbb49cb6a2db3d, d331419860e30269, 8c74cf9d6ca3e5a6,
      270f52653ea50ed6, 22eb2bb6fe985609, eb635342fd7e3cf8, 0c7b62f23f620bf8,
      df0f3f0e7e11e5b7, 40abadb093149daf, 335c8ea073bd03ee, ff9420517edc58d0,
      756be4935fc0a946, 8b264381b59665b4, ee089639d36fccec, e5179df80adc0515,
      96c9260137cb3cdf, 0fcedd9a654bd4d6]
metrics:
  events: {values: [480], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [425140623593], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [427333620125], better: lower, tolerance: 1%, gate: false}
  delay: {values: [-2192996532], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [425140623593], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [0], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [64], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [40540365481], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [48], better: lower, tolerance: 1%, gate: true}
  busy: {values: [5591561915545], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [5591561915545], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [609752374640], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [50], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [141520699], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [97], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [96], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [141350808], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [96468992], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [92], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [97], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [49], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [92], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [66], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [384597334908], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [1213577251], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [201468690], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [144055085], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [805306368], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [1236274207792], better: lower, tolerance: 1%, gate: false}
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
  lost-work.job-failed: {values: [4355287707753], better: lower, tolerance: 1%, gate: false}
