# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: power-loss
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 2.266 slot-h, delay: 8.084 min, written: 3567 KiB, requests: 1061, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 2.266 slot-h, delay: 8.084 min, written: 3567 KiB, requests: 1061, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 2.266 slot-h, delay: 8.084 min, written: 3567 KiB, requests: 1061, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 2.266 slot-h, delay: 8.084 min, written: 3567 KiB, requests: 1061, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: cab3a9bf38798305f0c562c7b8b4e61b
passed-as: '70dd715438d44c3dc245c502161c6846'
scenario-file: '../../scenarios/library/power-loss.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 4286
    fingerprint: e1f91a87a3a23091c0721e3cae247a2d
    layers:
      F1: e3174e91977be625f98dd2e19730b737
      F2: bc3befa7dfb3a3042dcd1d192dfb410f
      F3: b2bbd38f0df70da2b6192e2ac666ed18
      F4: a845286de1d8359f738ae2b71aa5559c
      F5: e5fbf1be3cef451fef5297746db08366
      F6: 6dba4c89c45d392496e59570abc29800
    spacing: 256
    points: [
      e3605d8cef86e59c, 8b6683e53ae2783a, f53508d002d29b36, 3c257d1f4c1c43ee,
      91f9ff6e672c26b9, 95ae1632c5a5493c, 87c61cb8ad1034ab, 2ae1f66e5e526377,
      cb35b21de5c02792, f3ea3370f65ca9d3, 888066189ee400aa, 3878b877bed050ab,
      165fd526626b2005, b89271757bcc97b5, 6310d3010b688753, 77aa76e39217e7e9]
metrics:
  events: {values: [4286], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [810546720299], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325528352551], better: lower, tolerance: 1%, gate: false}
  delay: {values: [485018367748], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [485018367748], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [876], better: lower, tolerance: 1%, gate: false}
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
  io-event-store-events: {values: [1499], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3652226], better: lower, tolerance: 1%, gate: true}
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
  shuffle-peak: {values: [365953024], better: lower, tolerance: 1%, gate: false}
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
