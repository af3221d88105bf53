# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: failing-snapshots
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.09578 slot-h, delay: 0.5289 min, written: 1509 KiB, requests: 255, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.09578 slot-h, delay: 0.5289 min, written: 1509 KiB, requests: 255, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.09578 slot-h, delay: 0.5289 min, written: 1509 KiB, requests: 255, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.09578 slot-h, delay: 0.5289 min, written: 1509 KiB, requests: 255, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 0c2d0ea0a64eeadc301743124e9a8a3c
passed-as: '5b4354a0a42360c8bbedf8463502a2b4'
scenario-file: '../../scenarios/library/failing-snapshots.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1873
    fingerprint: 02c990412507745d96b708f938d03e96
    layers:
      F1: 82e44d18893c6ece9cf314d964452783
      F2: 9b9f3d3f33f009640aebb6cb45e17ddb
      F3: dd4c8a1c78805e05073f2fe8317e2564
      F4: c5aec5c1c5a48a076d86a2bd1f56b1ac
      F5: 7c98bbc656a214b291288816b1557d9f
      F6: 6964c6a9e2760a1972ae0183981d8806
    spacing: 64
    points: [
      f12a5fb097610e8e, 48b135ae66f5b228, 1104cd1c96723316, 38f390d04af9ed5b,
      6f3f84e34d139139, b5945a4e04b73ddf, 621aec4479797b95, 4b44c14c62723c80,
      e8b05ee590f453f8, 03db29977df4e8f9, 9b89445c547113f9, c582cfb06681d73d,
      3c99f87d085611ad, 7a94e808d3e85e02, 17d0213827fb025a, 89fb5e6cd75c97b9,
      cebe6a36e2a044eb, 443678b89c1663ca, 12eb24077f386cee, 97b75741163176d7,
      0ce9b51a1c9cd500, a5915c65e6c005e2, 5a44e9b46e8954f7, bdb0a96bfa0e2731,
      c124b897962b32e2, 8e68a66b3736d80e, 276e73faacc82228, d08399afb80f4a06,
      20bc253e70a018aa]
metrics:
  events: {values: [1873], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357270172896], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31733552760], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31733552760], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [383], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18551905163], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7388690606890], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [344790684773], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [234559047531], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [822], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1545284], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [227], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [227], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [29], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [852288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [312819], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [227], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [227], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [255], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [338709850148], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [34892964], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [273678336], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [226070072170], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [27299086810], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [91421525793], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
