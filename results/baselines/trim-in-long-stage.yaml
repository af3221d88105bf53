# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: trim-in-long-stage
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 1.302 slot-h, delay: 2.663 min, written: 7682 KiB, requests: 677, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 1.302 slot-h, delay: 2.663 min, written: 7682 KiB, requests: 677, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 1.302 slot-h, delay: 2.663 min, written: 7682 KiB, requests: 677, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 1.302 slot-h, delay: 2.663 min, written: 7682 KiB, requests: 677, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 931270dc2e436be01e73062c5abf08b9
passed-as: '86cedc89f391d69861064ff9e6ae25cd'
scenario-file: '../../scenarios/trim-in-long-stage.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 9349
    fingerprint: c453aca1276cb89494622ee296476ed6
    layers:
      F1: 823664ad5d28cb2aa07f786d3253c241
      F2: 747b18977ade21f1b2bc3252797b1539
      F3: 5d6d7babda62deb944f3973cd68a5d6d
      F4: 817cb043c3fc14cb121011bdbc83d47a
      F5: 45498cdaed7743d7c55b04a577f127da
      F6: 06a13c931eb4f50083d144a4059d8ba3
    spacing: 512
    points: [
      9ee195a4c0382211, c658f327f9f6c557, 06a5562a6b2d4e6c, 01032797e1d1d43c,
      bcc1225ed85b02ec, b3761739daed7ed9, 8d326695404ce431, 48d01c365ca3615f,
      03172cdb5d371884, f4cada018a0ac3fb, eb8955fae5205bfa, 821e8994bcc0d93c,
      1cb3de2007fdf5f1, ff28f30bd659aafa, 5371536628fbe800, 9f48e6ea47ed4343,
      3ba7d8a6b56ab13d, 1c016055980684f2]
metrics:
  events: {values: [9349], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [709070784029], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [549272251492], better: lower, tolerance: 1%, gate: false}
  delay: {values: [159798532537], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [159798532537], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2000], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [2465], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [426], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39658801778], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [426], better: lower, tolerance: 1%, gate: true}
  busy: {values: [25784157484480], better: lower, tolerance: 1%, gate: false}
  useful: {values: [21095385234302], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [4688772250178], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [201552020945], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [2427], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [7866044], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [648], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [648], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [3561528], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [648], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [648], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [677], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [669415669047], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [325403548], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [41549824], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [41549824], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [223114434092], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [30645187536], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [4435012628550], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
