# SPDX-License-Identifier: GPL-3.0-or-later
version: 8
baseline: power-loss
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 2.266 slot-h, delay: 8.084 min, written: 3567 KiB, requests: 1061, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 2.266 slot-h, delay: 8.084 min, written: 3567 KiB, requests: 1061, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 2.266 slot-h, delay: 8.084 min, written: 3567 KiB, requests: 1061, seeds: 1, model: 18, recoup: '0.14.0'}
scenario: cab3a9bf38798305f0c562c7b8b4e61b
scenario-file: '../../scenarios/library/power-loss.yaml'
not-simulated: []
recoup: '0.14.0'
model: 18
source-digest: '73d966a1b2e186f6'
runs:
  - seed: 1
    state: FINISHED
    events: 4288
    fingerprint: 162069d3567f57e1b1c62ac8964da711
    layers:
      F1: 2d78e7f253623ae0cf7c3f8b86b36370
      F2: cac20775470b220d72248a3dee9649b3
      F3: 8e8b93b888df03a17ee0a5752b9f7c6c
      F4: a845286de1d8359f738ae2b71aa5559c
      F5: 7bf25a7c0b1ab540f92d62a0659d2757
      F6: bcd5b5dc3dcc8c8b13e4b43ff1670df2
    spacing: 256
    points: [
      e3605d8cef86e59c, 8b6683e53ae2783a, f53508d002d29b36, 3c257d1f4c1c43ee,
      91f9ff6e672c26b9, 95ae1632c5a5493c, dcee10c42efe90f9, ccc5d67a38baa99d,
      0c5a9bc3a67844b2, 2d0a440ac55c9767, 16eedd4027cc619d, 347f77323972b885,
      44dbf420149d738b, 4ba32cd05463e351, 00dff2c41c56d777, b44a443995bde343]
metrics:
  events: {values: [4288], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [810546720299], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325528352551], better: lower, tolerance: 1%, gate: false}
  delay: {values: [485018367748], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [485018367748], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [875], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [379], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [81338653118], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [55], better: lower, tolerance: 1%, gate: true}
  busy: {values: [15201128745090], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [8157228822973], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [462059344315], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [1500], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3652266], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [478], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [478], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [53], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [14], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [78], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [2790720], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [380160], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [14], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [478], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [478], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [53], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [11], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [10], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [1061], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [729207917181], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [32154807729], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [357564416], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [181047159292], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [21941023076], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [445601725124], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [95501420043], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [363197383660], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [2949103498035], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [1303434077430], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [2797402536313], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
