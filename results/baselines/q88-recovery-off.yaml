# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q88-recovery-off
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.5306 slot-h, delay: 2.7 min, written: 0 KiB, requests: 0, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.5306 slot-h, delay: 2.7 min, written: 0 KiB, requests: 0, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.5306 slot-h, delay: 2.7 min, written: 0 KiB, requests: 0, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.5306 slot-h, delay: 2.7 min, written: 0 KiB, requests: 0, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: d3d0904d57a085eb2ec48b76dbf30705
passed-as: 'c440b197b719a47ca94d5b90b8b3ea88'
scenario-file: '../../scenarios/tpcds/q88-recovery-off.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 24003
    fingerprint: d0c536e9bbc68661de91d82fcd7f1ba0
    layers:
      F1: b82d9573fbcafd843909d4cfb9248cdb
      F2: 8eb60721739368141b73b1d36eee7a83
      F3: 99aa06d3014798d86001c324468d497f
      F4: eebbc68df5e323c27f98ee8950da71e8
      F5: 2c0a8a99dc147d5445c3b49d035665b2
      F6: ba4a256689fd4678d5978eb59c8827c8
    spacing: 1024
    points: [
      d4466f9da4faafd0, 4cff7595a4faafd0, cde66b73a4faafd0, b66729cfa4faafd0,
      0f75a794a4faafd0, 2e5b02bea4faafd0, 317954c45273a8ba, f0c542095273a8ba,
      7e96262c5273a8ba, cea051fb5273a8ba, 98755f105273a8ba, 0955e5c05273a8ba,
      ff656b665273a8ba, 9d78dc945273a8ba, bb549b335273a8ba, 39759cd95273a8ba,
      67f3022c5273a8ba, 7cb91ad35273a8ba, 08f750b35273a8ba, a60a33375273a8ba,
      c72cec615273a8ba, f92b29385273a8ba, 2bb72ebb5273a8ba]
metrics:
  events: {values: [24003], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [407417441019], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [245390394390], better: lower, tolerance: 1%, gate: false}
  delay: {values: [162027046629], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [162027046629], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [3472], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [4792], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1304], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39331849434], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [1304], better: lower, tolerance: 1%, gate: true}
  busy: {values: [5762780931603], better: lower, tolerance: 1%, gate: false}
  useful: {values: [3852698776483], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1910082155120], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [609752374640], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [0], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [368087729585], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [89468], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [82316530240], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [1827765624880], better: lower, tolerance: 1%, gate: false}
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
