# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-hybrid-source
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.004028 slot-h, delay: 0.3377 min, written: 4.35 KiB, requests: 11, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.004028 slot-h, delay: 0.3377 min, written: 4.35 KiB, requests: 11, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.004028 slot-h, delay: 0.3377 min, written: 4.35 KiB, requests: 11, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.004028 slot-h, delay: 0.3377 min, written: 4.35 KiB, requests: 11, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 022dfe3f5db2651388f9e36e42982867
passed-as: 'c4d0f0e4dff7906407e4c1e430ecfc6e'
scenario-file: '../../scenarios/bugs/hybrid-source.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FAILED
    events: 26
    fingerprint: 07f0885cf8bb1e6a5cb35591a8e6b4ba
    layers:
      F1: 81ba9c503dd0d565bc9cb55004e79d9e
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: f2b9eb25332697d656a589230910a510
      F4: 3d21ae5a86f427727938e958eaf0378c
      F5: 4b39061171118f823a9e808af424c7f6
      F6: 1daa2e18c48873edd49f47412b2b97b5
    spacing: 16
    points: [
      6308bdb65205fa36]
metrics:
  events: {values: [26], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [20260000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [20501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [-241000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [20260000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [5010000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [14499500000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [14499500000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [4000500000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [4454], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [440], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4454], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [2], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [11], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [15260000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25185064], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25184816], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [4499500000], better: lower, tolerance: 1%, gate: false}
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
  lost-work.downstream-of-reset: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
