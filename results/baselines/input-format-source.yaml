# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: input-format-source
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.9434 slot-h, delay: 8.365 min, written: 87.63 KiB, requests: 39, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.9434 slot-h, delay: 8.365 min, written: 87.63 KiB, requests: 39, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.9434 slot-h, delay: 8.365 min, written: 87.63 KiB, requests: 39, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.9434 slot-h, delay: 8.365 min, written: 87.63 KiB, requests: 39, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: b4ed36988f225f80b5401dcb2821edc9
passed-as: '8494d159440b1daa19770086cafd4a4d'
scenario-file: '../../scenarios/input-format-source.yaml'
not-simulated:
  - 'resourcemanager.taskmanager-registration.timeout = 5 min'
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 142
    fingerprint: 4f69ecf69ed152f5a38a8914a5695302
    layers:
      F1: eb5dd5a49a2b57c285866d64107a7962
      F2: dcc30e54b541e2bd983f80497d09672a
      F3: 9d41a3eae6a1824f26b6bf24b85b91d0
      F4: d268fe19f93f122135b5e1e2f5a47e28
      F5: fe699d87529beb2670194eb501cb4079
      F6: 75f6fac2ea3c27e7cbabb6fd4eae948a
    spacing: 16
    points: [
      a8e54edc05b89cc8, 4a09d0e605b89cc8, 467c6848916c2332, e7c5f7b20d581337,
      bdbedd1c0d581337, e960c16664a8b9c5, e7866bc51b50e751, 1cfaf8c98a09b62b]
metrics:
  events: {values: [142], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [1162628252352], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [660754423204], better: lower, tolerance: 1%, gate: false}
  delay: {values: [501873829148], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [501873829148], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [20], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [35], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [7], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [1], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39348656110], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [7], better: lower, tolerance: 1%, gate: true}
  busy: {values: [8436197384304], better: lower, tolerance: 1%, gate: false}
  useful: {values: [5040000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [3396197384304], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [304876187320], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [29], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [89729], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [27735], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [39], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1123276673038], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [21867880], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25333776], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25332833], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3169], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [1296197384304], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [2100000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
