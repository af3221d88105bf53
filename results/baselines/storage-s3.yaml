# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: storage-s3
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2074 slot-h, delay: 1.024 min, written: 816.1 KiB, requests: 36, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2074 slot-h, delay: 1.024 min, written: 816.1 KiB, requests: 36, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2074 slot-h, delay: 1.024 min, written: 816.1 KiB, requests: 36, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2074 slot-h, delay: 1.024 min, written: 816.1 KiB, requests: 36, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: cb569df96a5dca59ebc31c4b531d27ab
passed-as: '154acb1865d06c39494617078850c12f'
scenario-file: '../../scenarios/storage-s3.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1207
    fingerprint: 8cc0284c08e341acedbec770cd4dc054
    layers:
      F1: a1bbb45e139a1d5e6f56034eb9c5cfc0
      F2: 7caa603e73d894aa880de5ac9b64f737
      F3: 4cfe28bda93bc33b80862bc8c57d107b
      F4: db3d43ba2f95e1045f741cbd0f854fe0
      F5: 61eb1da03e9d0532ad95dbbee34612ee
      F6: fadc2b798f08789e07597207090484f1
    spacing: 64
    points: [
      97e8d22059fddb26, e5d975cd08806b09, 80b2614008806b09, ed9d4a1108806b09,
      b9a4583908806b09, 298bf90108806b09, 2b0ea8bd08806b09, 5c1a76eb08806b09,
      892f548408806b09, ef95f6d30a526f1a, c56ca57d0a526f1a, 67e5ef090a526f1a,
      2b4851f1fa1bcca2, b53993cfcd273a32, d91d62ef941a3f34, 626d3786daaefd96,
      dc6df579209eed89, 26aaa328e3c8f8d0]
metrics:
  events: {values: [1207], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [120519048064], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59094976116], better: lower, tolerance: 1%, gate: false}
  delay: {values: [61424071948], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [61424071948], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [30], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39481151876], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [30], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2556117360176], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [746687613337], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [20390390775], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [161], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [835716], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [15], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [591306], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [25], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [25], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [36], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [100600], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [80969992109], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [219344521], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [216929200720], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [529758412617], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
