# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: write-error
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 733.7 KiB, requests: 31, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 733.7 KiB, requests: 31, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 733.7 KiB, requests: 31, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'Model 20: restarts, failed recoveries and failed flushes follow the replay on Flink.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 729.8 KiB, requests: 30, seeds: 1, model: 20, recoup: '0.16.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.4532 slot-h, delay: 1.373 min, written: 729.8 KiB, requests: 30, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 7d2edc86ea80c12616981b8fce61e615
passed-as: '2495728fcd5b64371c2ce53bb3ad9cd5'
scenario-file: '../../scenarios/write-error.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1952
    fingerprint: 88c0f25012e914020e4d08bef4d4656c
    layers:
      F1: d7807dab806cb00c3781e240aec3772a
      F2: 66622b93bfe7012911437384afdc99f6
      F3: 344f2549b2891678f55aa00c475df27b
      F4: 2ac69c621b35b1347478f0c50258a4c8
      F5: 3e58bc8c67c11f36248ae557e51bfd35
      F6: dd8d687c6e8945feede43bf33b19f9d1
    spacing: 64
    points: [
      7fbdb20959fddb26, ba01a7429ef72e96, 11119d389ef72e96, 4792a41c9ef72e96,
      2c544d8c9ef72e96, 9c7a28e39ef72e96, ef59443d9ef72e96, bdefa49e9ef72e96,
      ceaa985d9ef72e96, 99ebd6b39ef72e96, f0f5b5349ef72e96, 8eac2b1d9ef72e96,
      2a0f723e9ef72e96, a10235418818268c, 710a2bd080da9df3, 5aadd3ac80da9df3,
      e33b3a7280da9df3, abcf74e180da9df3, 354ff26c80da9df3, fd85892080da9df3,
      2ea6f9ce80da9df3, 5402dd3280da9df3, a89f936a80da9df3, c36aa17a1cdd7b46,
      0c64f2cd1cdd7b46, ca0aed8d1cdd7b46, 1cc03d9d1cdd7b46, 34eafa02936b35b6,
      fd0381ef1fb39a73, b1d6b053b8a0e4f0]
metrics:
  events: {values: [1952], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [141428867396], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [82398872155], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [82398872155], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [88], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39344040023], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [88], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3441057242554], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1631627495715], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [131], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [747274], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [654192], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [19], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [18], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [30], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [60035762037], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [42063393925], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27358540], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1234803095], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [1123925965283], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
