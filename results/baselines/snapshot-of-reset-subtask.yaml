# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: snapshot-of-reset-subtask
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.04516 slot-h, delay: 1.642 min, written: 150.1 KiB, requests: 101, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.04516 slot-h, delay: 1.642 min, written: 150.1 KiB, requests: 101, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.04516 slot-h, delay: 1.642 min, written: 150.1 KiB, requests: 101, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.04516 slot-h, delay: 1.642 min, written: 150.1 KiB, requests: 101, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 0b9211e2655f8689ad288445a0bbf936
passed-as: '6978117cf48a5d2ad29550b6aab74073'
scenario-file: '../../scenarios/library/snapshot-of-reset-subtask.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 600
    fingerprint: ace4057a6ddba9ed7111d206d38d4562
    layers:
      F1: b51407d27fd12a4dbe2ae778fe549a19
      F2: 7acff118b7fbfe239f66cc7675c1184a
      F3: 9d14c5d548c790d07257980bfbe4bc1a
      F4: 1aa3fe33af2d550337b33f7eddb7392a
      F5: 643d03f93f0d91eb4c5e3c599258da6d
      F6: bf1a3f470129616d45b96b622b78c26c
    spacing: 32
    points: [
      03e188e624c27ec7, bd1296c1fdda9400, be2a94e58c334a66, 181b3bac110c6338,
      296287a45fd2da58, 34ed29ca9b1fc0fa, 06f3f534d5971eb1, 218108c32d7df41e,
      ea2473a67497236d, 697036283e5a18ae, 29f62b3559344979, 94cf3b01f7286b01,
      6d53a0ac72fc24c5, 4c96a52a91c27a7f, deb73e8eb8456ee2, 494661a7b446e0dc,
      3edfd5668008198f, 350a25349059aa8d]
metrics:
  events: {values: [600], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [734050775897], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [635509417585], better: lower, tolerance: 1%, gate: false}
  delay: {values: [98541358312], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [98541358312], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [102], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [118], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [11], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18549775897], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [10], better: lower, tolerance: 1%, gate: true}
  busy: {values: [1797592039424], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1635000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [162592039424], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [23436696865], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [141], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [153667], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [65], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [65], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [10], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [100000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [44957], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [65], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [65], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [101], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [715492582415], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [32763698], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [4491082415], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [23100957009], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [100000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
