# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-not-flushed
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 4103 KiB, requests: 11, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 4103 KiB, requests: 11, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 4103 KiB, requests: 11, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 4103 KiB, requests: 11, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 02c16c396f9d74e9dbd469b5524220de
passed-as: '7cddd398b9ab115aa317a7e43878639d'
scenario-file: '../../scenarios/bugs/not-flushed.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 17
    fingerprint: 374bd163f2272aec6dc5fda316732f02
    layers:
      F1: a909d59a1c174e2c8957256bb919264b
      F2: 3258ca92e0a00944b2987a9d949e807c
      F3: 0459c44b5333534060c58f5cec9f698b
      F4: ab045ee809fde126991508afb4536870
      F5: 8c2ea6a652d8c2a01d16c470ea43452e
      F6: da19f59a436aba4c966bd270454f2a0b
    spacing: 16
    points: [
      6bd2b2c23d552ed0]
metrics:
  events: {values: [17], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [20501000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [20501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [2], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [20000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [4201804], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [4194296], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [3], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [11], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [20501000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [39862272], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [37765120], better: lower, tolerance: 1%, gate: false}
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
