# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: deposed-after-error
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1493 slot-h, delay: 0.5432 min, written: 1438 KiB, requests: 308, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1493 slot-h, delay: 0.5432 min, written: 1438 KiB, requests: 308, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1493 slot-h, delay: 0.5432 min, written: 1438 KiB, requests: 308, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1493 slot-h, delay: 0.5432 min, written: 1438 KiB, requests: 308, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9c4dbcef7148d1a5cd3e8ded03cc20ec
passed-as: '5626e72e8cf5e55679424194c581cfee'
scenario-file: '../../scenarios/library/deposed-after-error.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1991
    fingerprint: 2ddef9221de0ac235e90582355e92c09
    layers:
      F1: 72f7a28baf32f881b71c1a64d312b22f
      F2: 24b0c02dbd7e3077d80d5d70854ac5b8
      F3: 7c364f34f2d9e4cd64a6f7c51ed167a6
      F4: c15cedf08ea3dd749bfb36ee52be65ef
      F5: 08d77a69e1591f31ce7da9bcbeba11d2
      F6: c010e6d405d99bd917cf297a4805ff13
    spacing: 64
    points: [
      2dab2e122fe54c86, 8b7b20ca4d726cdc, 3b2e688ec0da2172, 6eb12c8f40b44fcd,
      076a5b012c94c959, c80722f54b97ce11, 5eac69dad94c703c, c155b915a6250d80,
      657d56a17be9deb8, 9c1ae8b878693fcc, 63894b61a99e0bb1, 71b59bcd9ca57eab,
      ccdf3e7773179bb5, 21f2335258af60bd, 34c55eac5485313f, 0b1208b00cbe4575,
      8428371f116130cf, e8fe6e1e33f51683, f472c1267b834cf9, 8a56412c4ba1f354,
      a132bea715ed61eb, 87a39334dc35e31d, e328ab5e8eedebd1, 5f2d4830b8562c5e,
      5d1ffcbd2fc9fec1, 69b967867fa358cd, 8b7924fe90e01fde, 622d8811c0b5f353,
      2234c85b1c71a83e, 4bcef56c81f9fdcc, e0d62b3ae0a3391e]
metrics:
  events: {values: [1991], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [358126897296], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [32590277160], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [32590277160], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [395], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [16], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [9378657794], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [16], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7581514485418], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [537614563301], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [21609803010], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [659], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1472875], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [228], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [228], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1090240], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [248367], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [240], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [228], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [13], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [308], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [342748239502], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [9157969775], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [293601280], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [228066406960], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [189159586229], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [33978692008], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [86409878104], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
