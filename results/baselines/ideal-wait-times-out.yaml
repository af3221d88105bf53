# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: ideal-wait-times-out
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 1.25 min, written: 33.84 KiB, requests: 21, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 1.25 min, written: 33.84 KiB, requests: 21, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 1.25 min, written: 33.84 KiB, requests: 21, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.01111 slot-h, delay: 1.25 min, written: 33.84 KiB, requests: 21, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 060f74f609793bb32be1ac1196c7e587
passed-as: '3e8789b1b9c2232293816db72bb3fb6b'
scenario-file: '../../scenarios/ideal/wait-times-out.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 75
    fingerprint: be76277b26afe49e68e68cdfd9416acd
    layers:
      F1: 331f19db17032d8364c079d45b6ec86b
      F2: e0df3d7ff56eb08dcf16bc006750fb5c
      F3: da06a36e65158327691a21bd8160f142
      F4: 7ec2e26ec98a39457d8bbe783e38c350
      F5: e1520e883efb002f3af6dc3fe927a2d2
      F6: cea24b8ef1412fd74b250120a51ecce4
    spacing: 16
    points: [
      9de613a1be5ae017, b106c0581c261264, 8e5242b78ea230da, f0e35c44fff54318]
metrics:
  events: {values: [75], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [105000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [30000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [75000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [75000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [8], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [14], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [2], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [40000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [2], better: lower, tolerance: 1%, gate: true}
  busy: {values: [160000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [120000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [40000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [16000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [12], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [34657], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [14875], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [21], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [65000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25234529], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25234529], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3169], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [4194304], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
