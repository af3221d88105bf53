# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: zombie-master-fenced
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.194 slot-h, delay: 0.6961 min, written: 12830 KiB, requests: 78, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.194 slot-h, delay: 0.6961 min, written: 12830 KiB, requests: 78, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.194 slot-h, delay: 0.6961 min, written: 12830 KiB, requests: 78, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.194 slot-h, delay: 0.6961 min, written: 12830 KiB, requests: 78, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: e37fcd1e7a914dd329b099ee60696993
passed-as: 'feb634410c498e4a8afe5237b4d459ed'
scenario-file: '../../scenarios/zombie-master-fenced.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1495
    fingerprint: 605026346d3facb26e6e1a9af0c87872
    layers:
      F1: d53f3efce1fc486d7e6c371f61c02187
      F2: c9c8b69d287d4d0d59c8e7bac90bf71f
      F3: 89dd19f986f6ea92ed47d0fab2f89468
      F4: bfd32da593e67c2fe9077b04c9b7ab88
      F5: 358d3a7cb6c6ab4311c4ce5d1a85346d
      F6: c20d4f65e483665a92ce26cdd1005fb3
    spacing: 64
    points: [
      8c891cfe4cd5939a, 45b143534cd5939a, c1f889ad4cd5939a, f9df5cdc4cd5939a,
      7763b0af4cd5939a, cc1d30d44cd5939a, 4ecb38564cd5939a, 5fe127244cd5939a,
      19a07f1f4cd5939a, 2505ef274cd5939a, 78abc5586c09f958, 3293201530766e49,
      e35f908930766e49, 21c0b92830766e49, 71f27c008d266547, 16f1a1742c157e14,
      0339c72c1cd92d42, a3c3739c6d2673cb, 53332c57b69493e2, 1c622c6ebe9dd272,
      db74fca93132fd04, 81ffaa5de34db4cf, 33ffa743ac3fab01]
metrics:
  events: {values: [1495], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [102254726279], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [60487446933], better: lower, tolerance: 1%, gate: false}
  delay: {values: [41767279346], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [41767279346], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [184], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [16325810411], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2509391577307], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1811030447127], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [698361130180], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [257819024342], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [348], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13140956], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [62], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [52], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [200], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [12800000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [331508], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [62], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [52], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [78], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [85920498283], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2334227996], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [637534208], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [698361130180], better: lower, tolerance: 1%, gate: false}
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
