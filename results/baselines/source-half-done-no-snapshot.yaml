# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: source-half-done-no-snapshot
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2063 slot-h, delay: 0.9735 min, written: 508.7 KiB, requests: 63, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2063 slot-h, delay: 0.9735 min, written: 508.7 KiB, requests: 63, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2063 slot-h, delay: 0.9735 min, written: 508.7 KiB, requests: 63, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2063 slot-h, delay: 0.9735 min, written: 508.7 KiB, requests: 63, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9ede0600c53c9d8b14a404d6b03339f3
passed-as: 'c90dc9a86c66a2b909057abc34d70d09'
scenario-file: '../../scenarios/source-half-done-no-snapshot.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 772
    fingerprint: 42df1b9454eb643d9cd766034b712f85
    layers:
      F1: 35254b6589d51b07c6f37cb2a05a7c13
      F2: 3e4660a61fda60f7eabf289cfde3825f
      F3: 10936afc42c25e80b7e4af2282692389
      F4: 486102e7e5cf6a52f9f039b85ce2258d
      F5: 07864d92500fd2c9e2a5c0183157d482
      F6: 606541d2f423da2b38554dbcc44df7a4
    spacing: 32
    points: [
      8489f34259fddb26, 22150c976f0596f3, e4ee9460afb828ce, 90c34accbc048d91,
      0fcf60cf50fff42e, d1e3d5d92caed4fd, 6a2cfd253b6b2248, 70b083548170b8a2,
      5d3bcdd08170b8a2, 3019a1a6a54f7fb3, 9a516af3e476fdf0, 64c876ca8daad3f8,
      c3e284b5227bc383, 29b69cd17ded5840, 9d7d11b0890cb386, e9212b1296bd390b,
      0c6881dbb79a0abc, 993beb98cd526be3, 7e0d73257bdb72ef, b0867d9b9f87f911,
      b31a8a39a50a51ec, 39f24cc244db81bb, 95906b1833f4e1a0, 6c5294d34b9c8d4e]
metrics:
  events: {values: [772], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [123096381379], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [64688215227], better: lower, tolerance: 1%, gate: false}
  delay: {values: [58408166152], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [58408166152], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [120], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [199], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [40], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39345238763], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [40], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2530830635763], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1788117540203], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [742713095560], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [266303496834], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [162], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [520925], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [52], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [52], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [25], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [129725], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [52], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [52], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [63], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [83754829412], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [11840533], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [26192464], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [26148864], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1207959552], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [276872005553], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [8961480612], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [50293432436], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [406586176959], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
