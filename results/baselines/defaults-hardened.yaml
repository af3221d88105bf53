# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: defaults-hardened
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1454 slot-h, delay: 0.9245 min, written: 643.2 KiB, requests: 43, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1454 slot-h, delay: 0.9245 min, written: 643.2 KiB, requests: 43, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1454 slot-h, delay: 0.9245 min, written: 643.2 KiB, requests: 43, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1454 slot-h, delay: 0.9245 min, written: 643.2 KiB, requests: 43, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 4fe36050e1058d2cd1af41a13b60d218
passed-as: '0390145a61c390b8d7027ef77d7c6140'
scenario-file: '../../scenarios/defaults-hardened.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1156
    fingerprint: acb73a9ec2fc39cf3f06524272f0b12a
    layers:
      F1: 4a657c1445f10d7a1cb7967b507aa3f5
      F2: 32997a767eccbea6b0d73c7205aaf386
      F3: 090b5e0d421d369418c59623f8f9f7d6
      F4: a80b109842b83569abb5300ae95a2bc5
      F5: 3b2730d436eb0747cc85bc0f2f647bab
      F6: f1e0c2e514f20bf8a6126f125aade088
    spacing: 64
    points: [
      05ff95e14cd5939a, 0452bb504cd5939a, b92259b54cd5939a, e8d1bd544cd5939a,
      712678954cd5939a, b9f21dc84cd5939a, dd213a004cd5939a, af468e054cd5939a,
      cc6f154f79011651, 24dc21ec88cf91fa, 9832b27788cf91fa, e17f675d88cf91fa,
      2c875a05a71be44a, e3940e2c6d186e2c, 9abca269f4ceef78, 2dc78a7b44687181,
      f19490b6498359f4, 823672c100f5bdff]
metrics:
  events: {values: [1156], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [114507983461], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59035489622], better: lower, tolerance: 1%, gate: false}
  delay: {values: [55472493839], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [55472493839], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [161], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39356821013], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2332996450097], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [523566703258], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [348], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [658588], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [320000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [165073], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [25], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [25], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [43], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [75142744863], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [35527164], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [634178763], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [15865172826], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
