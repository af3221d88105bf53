# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: lost-initialization
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.04167 slot-h, delay: 0.5833 min, written: 36.25 KiB, requests: 17, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.04167 slot-h, delay: 0.5833 min, written: 36.25 KiB, requests: 17, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.04167 slot-h, delay: 0.5833 min, written: 36.25 KiB, requests: 17, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.04167 slot-h, delay: 0.5833 min, written: 36.25 KiB, requests: 17, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9236242c7bbb97954bf9ae50e47652f2
passed-as: 'f788e88dcccd85178905e61a2a546e34'
scenario-file: '../../scenarios/upstream/lost-initialization.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: TIMEOUT
    events: 87
    fingerprint: d8cedfb6cf7603edaffab4be4d120659
    layers:
      F1: 77295f9399b045086b800484ee743025
      F2: 4f5e85d7d771082b8c470badd9ed9312
      F3: 3554c2c085776270f1af3b8a4b2c9ab9
      F4: c6d2c98cad706bfc9b065b453e2b1c83
      F5: cffbcecec78cde993e4277665b6c7c9e
      F6: 9b6fe951f7ce8955acad671da14a632b
    spacing: 16
    points: [
      4a77e79c316a984f, e06c959b9eea077b, a64ab066f732db2f, a7434cf6f4c377f5,
      e675a21ef4c377f5]
metrics:
  events: {values: [87], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [1359000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [1324000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [10], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [12], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [1329000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [150000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [150000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [13], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [37120], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [2216], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [37120], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [17], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1349000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25285728], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25285728], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3904], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [12582912], better: lower, tolerance: 1%, gate: false}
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
  lost-work.job-failed: {values: [150000000000], better: lower, tolerance: 1%, gate: false}
