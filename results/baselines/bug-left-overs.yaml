# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-left-overs
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.00118 slot-h, delay: 0.1585 min, written: 11.37 KiB, requests: 20, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.00118 slot-h, delay: 0.1585 min, written: 11.37 KiB, requests: 20, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.00118 slot-h, delay: 0.1585 min, written: 11.37 KiB, requests: 20, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.00118 slot-h, delay: 0.1585 min, written: 11.37 KiB, requests: 20, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 87663f467e904e89049a7679d81672e7
passed-as: '060c5901e4347211cebf70c1ccf37cca'
scenario-file: '../../scenarios/bugs/left-overs.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 40
    fingerprint: a359d4d9fa8ba90d09bec63b61c3f6e7
    layers:
      F1: 4b53e9bb0ed4c0af719bd80fa34c55ab
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: 40e848d55c267b94929aee2446848bdc
      F4: b481bb8f0434932ea5e242800015f2e6
      F5: 232eadb451939af8353722926d7ff1c9
      F6: 6b3d03584309b8d58a6ef9aa73b74302
    spacing: 16
    points: [
      77cf9e832b8bbd3c, 8e3881d0709007fd]
metrics:
  events: {values: [40], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [40261500000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [30751500000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [9510000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [9510000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [3], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [4], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [5011000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [34249000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [30000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [4249000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [11640], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [8303], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [4], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [20], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [35250500000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [11000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25193296], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25193296], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2896], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [4249000000], better: lower, tolerance: 1%, gate: false}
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
