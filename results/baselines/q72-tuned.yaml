# SPDX-License-Identifier: GPL-3.0-or-later
version: 8
baseline: q72-tuned
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.3907 min, written: 5327 KiB, requests: 100, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.3907 min, written: 5327 KiB, requests: 100, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.465 slot-h, delay: 0.3907 min, written: 5327 KiB, requests: 100, seeds: 1, model: 18, recoup: '0.14.0'}
scenario: 1268fdcb67fd2917c7cc47f1637ff15b
scenario-file: '../../scenarios/tpcds/q72-tuned.yaml'
not-simulated: []
recoup: '0.14.0'
model: 18
source-digest: '73d966a1b2e186f6'
runs:
  - seed: 1
    state: FINISHED
    events: 6960
    fingerprint: 65675db2e8e9fda370ed9e5205756902
    layers:
      F1: 0d11fa7c42fb2acb56c5bb54506c73dc
      F2: 4fc3ff9a00d385a45fabc10d4d148064
      F3: e1c1d63298c839d71331c2e6841e983f
      F4: fe71b8d41f0d42f700dcd511ee7bfd60
      F5: 87d11a8f13dc5253304fb84d1ecf9bb8
      F6: f4f7329d7be5aecf8f485a50d0853c02
    spacing: 256
    points: [
      8a7ca95c3f5654e0, 6aa38687b93e0597, ef6a38d7b93e0597, 9213792e1afe4e56,
      ccd3d5dd1afe4e56, a17383191afe4e56, 970898dd1afe4e56, 580087101afe4e56,
      77b21667680bcf74, baf5e5cc1181a7dd, fa1d6e821181a7dd, 570b24ddd8fbe047,
      da93f0ae818ef5fd, e5093b676850c8ea, b4e20df8d11b4979, b9357998cc37992b,
      a83f9bf31345e68d, aac5d2f81345e68d, b2dd0d3d1345e68d, 6a05ad05575a6c27,
      0f6323059a0c1afd, a1cc29a493e83182, a3dd7e2a3b74fb80, 4c8d584b00ab44cb,
      18936370073d02e7, 2db89df91ad8afb2, 702a00c22ef1e54e]
metrics:
  events: {values: [6960], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [94682151441], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [71237644595], better: lower, tolerance: 1%, gate: false}
  delay: {values: [23444506846], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [23444506846], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [1441], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [1569], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [11947700189], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [9587479469999], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7913608412737], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1673871057262], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1320284136320], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [1459], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [5454371], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [46], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [45], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [437888], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4207347], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [46], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [33], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [100], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [82731528048], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [415715559], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40342281], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [39612049], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [337387], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [2321487988], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [1673871057262], better: lower, tolerance: 1%, gate: false}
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
