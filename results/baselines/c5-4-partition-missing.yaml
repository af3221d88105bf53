# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: c5-4-partition-missing
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.009722 slot-h, delay: 0.4333 min, written: 48.29 KiB, requests: 27, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.009722 slot-h, delay: 0.4333 min, written: 48.29 KiB, requests: 27, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.009722 slot-h, delay: 0.4333 min, written: 48.29 KiB, requests: 27, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.009722 slot-h, delay: 0.4333 min, written: 48.29 KiB, requests: 27, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9c461434cf1d1819210f85f2c5f6f0e4
passed-as: 'eba6b4eff812f20ac3751bf86147f20c'
scenario-file: '../../scenarios/upstream/c5-4-partition-missing.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 109
    fingerprint: e9802e230b19109b6aaeca808a644022
    layers:
      F1: 24f617b8ae5319ead2d1d3e5649e3596
      F2: 8b5b3f7e8f7902669626d8ac0a76d60b
      F3: 624a18233933ffbb526d8edb9c766ffa
      F4: 564e229a09899d89bd6853e0a3f9d92f
      F5: 86766d7b5556ca510453c81b7802c8f2
      F6: 815d8f492c1fddf139ff77bc317f219a
    spacing: 16
    points: [
      1ba13481316a984f, 2eccae909eea077b, ed954bc0d54c620a, 8a57a0d8d54c620a,
      b2911e6a050c7b7f, 545560b91e4cbf3a]
metrics:
  events: {values: [109], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [61000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [26000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [26000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [12], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [18], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [11000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1], better: lower, tolerance: 1%, gate: true}
  busy: {values: [195000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [160000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [35000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [29000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [16], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [49453], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [3324], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [20755], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [27], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [50000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [1000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25278818], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25270679], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [12582912], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [25000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
