# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: compaction
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 2998 KiB, requests: 71, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 2998 KiB, requests: 71, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 2998 KiB, requests: 71, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 2998 KiB, requests: 71, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 1cbc3c917fd134d11eac1a7859afb247
passed-as: '0df2c0143115f38f5382aabc4bb27887'
scenario-file: '../../scenarios/library/compaction.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 2564
    fingerprint: b77afe0c70a42233d0ebaa580597b1dc
    layers:
      F1: 0515a6e8192425c56828f3f596b4ab86
      F2: 10193e75b2fb8e014241d11469a12096
      F3: 1722b4a374296323fe3aa58da287fff0
      F4: c195d4de9c4219e8fcc451bf332399ec
      F5: 885c45dbd17868ba13cfb95c7585598e
      F6: c4a69ea55f9292d4516dc992005146a7
    spacing: 128
    points: [
      833f6cc2238bab54, 3f00ae8c9bab51e1, a549a11acf998f20, a49a7a4622e98a3c,
      df987f608fd9a44c, 9ac5de99eb6ba858, e5d75dd0e2df8efd, cd6c1ae5f81947a4,
      179f0df0dcc94e33, fcb4659120290fdc, f4f1e492458e1fa8, c36d9e7dd3d806a7,
      d524c0f132b4e01d, 12aeb6d718c83580, a58d67c5e08298d4, 5de12eab958a4289,
      9eb84fbbfbe6d4e2, 652f69cf417ac1af, 51b578674df85886, bc84828bf9676c2f]
metrics:
  events: {values: [2564], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [215278917585], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [215278917585], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [801], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [801], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [4005000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [4005000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [925], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3070160], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [45], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [17], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [45], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [44], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [71], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [215270500000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [8417585], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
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
