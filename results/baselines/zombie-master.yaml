# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: zombie-master
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2242 slot-h, delay: 0.6981 min, written: 13210 KiB, requests: 35, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2242 slot-h, delay: 0.6981 min, written: 13210 KiB, requests: 35, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2242 slot-h, delay: 0.6981 min, written: 13210 KiB, requests: 35, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2242 slot-h, delay: 0.6981 min, written: 13210 KiB, requests: 35, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 96b4e34475c4718b91e5ee34ac63cbbd
passed-as: '85d10648aeb665046e1e604bdccc1fee'
scenario-file: '../../scenarios/zombie-master.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1455
    fingerprint: bc81d5dc66e074f01e2038e72ea29e73
    layers:
      F1: 3b8e7eb233b73353083f14156f558f2f
      F2: efaea2463c69793535173e413ecbe1e2
      F3: 3fbad38cb8a0b12807f4a597d8bbd1b5
      F4: 54c5b2e3ab211c9c14fc81aaff5cde35
      F5: 90315375daeac9f8ee44694c6ee58df2
      F6: 90206118b483e8b8f17a1ff1e0f497c8
    spacing: 64
    points: [
      e9a2994359fddb26, bcde8ffb59fddb26, bb06386259fddb26, 9eb076fb59fddb26,
      42e580a159fddb26, 47f5621c59fddb26, ec48252359fddb26, ac94333859fddb26,
      e3c4c58159fddb26, 0810e1f159fddb26, fe9f5d4ec242bbad, be876ac8325e1712,
      87bc6f1e325e1712, 18e97006325e1712, 017b5781615dc065, 9cb52ac1af8aba10,
      fab641cb9d5c91c2, 02c22d19426e6c17, b8b654e9d2eae221, 71f2090f7d4559b8,
      35394e865ce61500, 99c33e5e2c634b71]
metrics:
  events: {values: [1455], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [102370571594], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [60481952552], better: lower, tolerance: 1%, gate: false}
  delay: {values: [41888619042], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [41888619042], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [196], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [12], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [16560885003], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [12], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2618123326999], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1811030447127], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [807092879872], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [313230902302], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13528684], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [17], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [200], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [13083840], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [26777060], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [31], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [17], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [17], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [31], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [35], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [85806763387], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2563808207], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40141560], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [39596800], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [8171], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [671088640], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [807092879872], better: lower, tolerance: 1%, gate: false}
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
