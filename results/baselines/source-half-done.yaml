# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: source-half-done
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1305 slot-h, delay: 0.8557 min, written: 13210 KiB, requests: 40, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1305 slot-h, delay: 0.8557 min, written: 13210 KiB, requests: 40, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1305 slot-h, delay: 0.8557 min, written: 13210 KiB, requests: 40, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1305 slot-h, delay: 0.8557 min, written: 13210 KiB, requests: 40, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: b55a9e25ee4c82689d70c1985331259d
passed-as: '3ce110772bca056ec971ade2f72f220e'
scenario-file: '../../scenarios/source-half-done.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1488
    fingerprint: e5318bc40690fca5f98313a25fb52a25
    layers:
      F1: 17a1153c95ba0b94d5d5aae82bffecc1
      F2: 5439deef2df593332d4afc1b0c07eb60
      F3: f29d7072cd4b108374636fe056d340ee
      F4: 6b2a17685509d22b1f278ccb022933fb
      F5: 1ba4bd2109e0b831407643a7eaeecdc3
      F6: f61a7c6cd1b1625fa6732a4e96d08d14
    spacing: 64
    points: [
      400555e559fddb26, b1bf93621f61b91d, 2e76c3d67d627c82, 8e01f29649bcb0b9,
      0ee6fbd649bcb0b9, a1592f2349bcb0b9, f12beaec49bcb0b9, 56d4b4a249bcb0b9,
      6654189449bcb0b9, 4760f9c849bcb0b9, ee8d907e49bcb0b9, 89b41b2249bcb0b9,
      56d04d870ab0b188, 54dd4ea71495034b, 46a608d0884d4a11, 3bacf0b43189ef23,
      983d6f3be7604bb4, 8facea13c8ee9c53, 6d61af53877b9297, f5df354ba9667abd,
      4738f0dcb04bf76e, 6d57db39101ac65f, a5339571e3d12858]
metrics:
  events: {values: [1488], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [110373192060], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [51343196819], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [51343196819], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39344040023], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2279315714749], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809432642909], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [469883071840], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1524380936600], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13527276], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [200], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [13083840], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [29], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [29], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [40], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [71032838833], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [10641793], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40141560], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [28205948], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [630823320], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [469883071840], better: lower, tolerance: 1%, gate: false}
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
