# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: late-workers
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 8.856 slot-h, delay: 4.948 min, written: 1899 KiB, requests: 721, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 8.856 slot-h, delay: 4.948 min, written: 1899 KiB, requests: 721, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 8.856 slot-h, delay: 4.948 min, written: 1899 KiB, requests: 721, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 8.856 slot-h, delay: 4.948 min, written: 1899 KiB, requests: 721, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 820d633f9a6579adbd37ce90cea13bde
passed-as: '08c105b1eac1f0521bf8403d69f06c85'
scenario-file: '../../scenarios/library/late-workers.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 13904
    fingerprint: 77e27143bdea954c28e9328ac157a950
    layers:
      F1: 3592ea5392e105d6d3f85bb3236a387f
      F2: e62f43a2969b07c3b1e8302d10294736
      F3: 802d95a890dba0a071a58887226e5a0c
      F4: 8939d714792e0d9beab19c207e03cf29
      F5: ac7174e53e083383673168b7372b2937
      F6: bb74902a54a92b2b51f733c89016e036
    spacing: 512
    points: [
      30e6d23b91137328, 5103363b5d62f3b2, bd4e7cf2683ea4f7, 6a78bea9bfa925ea,
      67d13c26d2f67869, a1dcd998bed50e6c, 6271e2c3ff0e51be, 6014a2efc11a5a6e,
      b9b767dcae562052, 26d316520a103d39, 6c8dad7d759bda8e, 53eb424f339ad866,
      4b9f9d9d86f0f313, 5caee7277c40f460, 100d5b8f9218826c, 815b29ca01610470,
      aa09cfa6f6369d61, d602aad965c642d2, fdb7137297bedd6c, bd6bf443cdb1e74b,
      31fd9a60071d04ae, ff73f7258e9d142c, 27cfafa8fe4e5e9d, 69b4454bbb0ab23d,
      b0babf43931bdb52, d97f5af43e928d17, db3d7ba5a5e9d527]
metrics:
  events: {values: [13904], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [1296329206400], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [999440735879], better: lower, tolerance: 1%, gate: false}
  delay: {values: [296888470521], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [296888470521], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2200], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3268], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [509], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [128187214872], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [718], better: lower, tolerance: 1%, gate: true}
  busy: {values: [296281659403544], better: lower, tolerance: 1%, gate: false}
  useful: {values: [264400560390154], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [31881099013390], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [10363554197178], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [7591], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1944719], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [650], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [650], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [45], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [849505], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [650], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [650], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [721], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1168133573943], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [100010041283], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [20971520], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [7437742453281], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [24323356560109], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [120000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
