# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: queue-overflow
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.07857 slot-h, delay: 0.5294 min, written: 3291 KiB, requests: 115, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.07857 slot-h, delay: 0.5294 min, written: 3291 KiB, requests: 115, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.07857 slot-h, delay: 0.5294 min, written: 3291 KiB, requests: 115, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.07857 slot-h, delay: 0.5294 min, written: 3291 KiB, requests: 115, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9427e5fd97314137c6f09d04507650f6
passed-as: '47089cefc01b7f192dbcb5bb68195a08'
scenario-file: '../../scenarios/library/queue-overflow.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1473
    fingerprint: f60c08ec006f7b98d833daf258f34d85
    layers:
      F1: 1f0606d535ca73ace342cf4b288a7dcf
      F2: ce630a8451d85d4bcf59b7abf35d190f
      F3: 28ce7c5b7bb1947c47c3c28dc908b007
      F4: 093783ac29569c047334074afa058d6e
      F5: b69b6ec0e319f68c0799c5d836698eb6
      F6: 5ad04041e88f95967752e9b8e9dd857b
    spacing: 64
    points: [
      8a59840b57099f0c, 94074199e5e7ab20, 074eafaae3e34934, 8fca33e2e3e34934,
      d5095461e3e34934, 58cae99be3e34934, 4ff33a9ae3e34934, 30a3c946e3e34934,
      7f630a6be3e34934, e93b094fe3e34934, 830c1fc8e3e34934, 4e5fea34e3e34934,
      ff06c91943e7a0be, 52ca8521ef0f7d7c, 0e166b8c69eb2300, df7ce11c166b686d,
      b78932b4909f4ea8, ac5a0e69acc2eb4c, 684213f5163972ed, 531dcb0fe93d307d,
      fda879ca07c41422, 9d70bf8fe66b9871, f7634bf76c2fa8e5]
metrics:
  events: {values: [1473], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357298480731], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31761860595], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31761860595], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [381], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [3], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18584189789], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [3], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7326734613201], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [282834691084], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242650185200], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [432], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3369857], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [91], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [90], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [36], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1452288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [2613956], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [91], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [90], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [115], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [188352794328], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [150420256619], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [270532608], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [207256663707], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [75578027377], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
