# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: storage-freeze
scenario: 316deecdeca96cacd052f078cfb4743e
scenario-file: '../../scenarios/storage-freeze.yaml'
not-simulated: []
recoup: '0.6.0'
model: 9
reasons:
  - {recoup: '0.5.0', why: 'Model 8: timed storage faults.'}
  - {recoup: '0.6.0', why: 'Model 9 simulates REPORT-RACE and NEXT-RECOVERY.'}
  - {recoup: '0.6.0', why: 'Baselines of version 6.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1983
    fingerprint: c00d1834859b67c2188253beafa2d744
    layers:
      F1: 558ccbbc27c8c59620daadbb063ed24a
      F2: 1791ada0987c83ce0f245d5e8165980e
      F3: 5fb578d46565ede1b9783df1b82f7312
      F4: 5f50581c344095310b55fb351ad84760
      F5: e25294c132ab13e8598d715d13851278
      F6: 334514bf9cf988ec7c28d0e5fc24b54f
    spacing: 64
    points: [
      7fbdb20959fddb26, 2822e04b1f61b91d, 4d9a5c621f61b91d, 46770e7f1f61b91d,
      bb8d0aec1f61b91d, 3af530001f61b91d, 96a0738e1f61b91d, 29079e321f61b91d,
      9ce5ca9c1f61b91d, c4697b79d8d8a908, 428c6271d8d8a908, e3b0bad2d8d8a908,
      78b82187329402bb, 0f682a5e329402bb, 36c504daa4f27cfe, 71379be9a4f27cfe,
      7aee9088a4f27cfe, 39b7e3c5a4f27cfe, 3275bbc6a4f27cfe, 4787166fa4f27cfe,
      157b0f53a4f27cfe, b77a476ca4f27cfe, 492f54daa4f27cfe, 7dba599cc4875cb9,
      f1ffef3cc4875cb9, fdb0b887c4875cb9, 0d34c536c4875cb9, 6a1579c9859d7113,
      7d265d93001221fe, ba8a35ce677f86c3]
metrics:
  events: {values: [1983], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [206636792964], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [147606797723], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [147606797723], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [247], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [99], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [102063529718], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [99], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3496789620472], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1811106964435], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1685682656037], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [230], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1331322], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [21], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [654208], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [411277], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [35], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [104570340042], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [22135622], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27575160], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27531942], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1228092208], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [459482993696], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [847672247961], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
