# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: ideal-waves-recovered
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.25 min, written: 83.22 KiB, requests: 35, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.25 min, written: 83.22 KiB, requests: 35, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.25 min, written: 83.22 KiB, requests: 35, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.005556 slot-h, delay: 0.25 min, written: 83.22 KiB, requests: 35, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: b8d625d9e52ad085753144939b848124
passed-as: 'd8ff1419d1e1192bc871f46581860255'
scenario-file: '../../scenarios/ideal/waves-recovered.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 131
    fingerprint: a1342a0ca9197288cc86609205537e04
    layers:
      F1: 2b97ee6a44d4a068f7ac8dbde02d9b9f
      F2: e0df3d7ff56eb08dcf16bc006750fb5c
      F3: c29f45dcee54e4f23bfa1beefc80878e
      F4: e2ddf104009d872e1dc7fc9d1e9881cf
      F5: 38004b988308c8eb84ee40f14a74bf28
      F6: b9449d1c796cfcb28489fb6b53101461
    spacing: 16
    points: [
      f1d2f307c5aefa92, c50cefd062aa2013, 883b0e07ed043983, 1418bad82e953271,
      af52c24e09d55b5a, b525e7f22377313c, 2635845ff2059ce1, d8cc6c59da4d54b2]
metrics:
  events: {values: [131], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [75000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [60000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [15000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [15000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [24], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [28], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [260000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [240000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [20000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [30], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [85219], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [45815], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [35], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [65000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25369798], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25369798], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [3683], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [6291456], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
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
