# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: defaults
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1748 slot-h, delay: 0.9246 min, written: 752 KiB, requests: 33, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1748 slot-h, delay: 0.9246 min, written: 752 KiB, requests: 33, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1748 slot-h, delay: 0.9246 min, written: 752 KiB, requests: 33, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1748 slot-h, delay: 0.9246 min, written: 752 KiB, requests: 33, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 38dd94cc57a16f5e3fabb43f0a4c36e1
passed-as: 'b9b6b49b146e34783649ca83b38857e9'
scenario-file: '../../scenarios/defaults.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1163
    fingerprint: 5281c607c8d74fb6ea5a139d617551c2
    layers:
      F1: 576df28e64ae0b232a8cfece14cf6283
      F2: 6042264581eb28115719f9c50068a055
      F3: 827997bb9a49b17e46fa0d1744f5bfa7
      F4: 42ce1236889df771048953c528770747
      F5: 7a098b3278d226710839717bcf300304
      F6: bd1fbb1440e1f50b09b521fa8db8ae14
    spacing: 64
    points: [
      7fbdb20959fddb26, 2822e04b1f61b91d, 4d9a5c621f61b91d, 46770e7f1f61b91d,
      bb8d0aec1f61b91d, 3af530001f61b91d, 96a0738e1f61b91d, 29079e321f61b91d,
      9ce5ca9c1f61b91d, c4697b79d8d8a908, 428c6271d8d8a908, e3b0bad2d8d8a908,
      0e519872b9913141, 6afacaec252ab59f, 4d8bbcba3bf5406b, 752abf36f679561a,
      d657ac8978702b9e, 55f335b302e02f62]
metrics:
  events: {values: [1163], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [114506733454], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [55476738213], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [55476738213], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [168], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [8], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39361065387], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [8], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2438705499827], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [629275752988], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [139], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [770076], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [20], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [6], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [614028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [20], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [20], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [33], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [75142744863], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [34277157], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [684510412], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [15865172826], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [105709049730], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
