# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: two-masters-in-a-row
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2057 slot-h, delay: 1.981 min, written: 643.5 KiB, requests: 54, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2057 slot-h, delay: 1.981 min, written: 643.5 KiB, requests: 54, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2057 slot-h, delay: 1.981 min, written: 643.5 KiB, requests: 54, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2057 slot-h, delay: 1.981 min, written: 643.5 KiB, requests: 54, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 0f3834070cad66e368fef90c033d7d05
passed-as: '38ffb9624cabc879a501cec5b9e5b3f8'
scenario-file: '../../scenarios/two-masters-in-a-row.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1240
    fingerprint: ea7c2a704af5576bf146c7d0cf1a2377
    layers:
      F1: 8728d615fbaa1712305ec3f2d471dc30
      F2: f2d970a434d79c66e766eebbca38f0ba
      F3: bedd23c13f9aea9d9b9c4252dd262934
      F4: b22fbc42fb39da2275358137e65c98eb
      F5: ed01afccdc7cc1920f2287283ac2589f
      F6: 9b3ca36082a226d36e8c87ead606aa64
    spacing: 64
    points: [
      05ff95e14cd5939a, 0452bb504cd5939a, b92259b54cd5939a, e8d1bd544cd5939a,
      712678954cd5939a, b9f21dc84cd5939a, dd213a004cd5939a, af468e054cd5939a,
      cc6f154f79011651, 24dc21ec88cf91fa, 9832b27788cf91fa, e17f675d88cf91fa,
      2c875a05a71be44a, e3940e2c6d186e2c, 986cdbfba8def6d7, 6e8cd6b5a8def6d7,
      73c5c7d1b650e48a, a6162a9cacd68e5d, 03315c7e4d875b70]
metrics:
  events: {values: [1240], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [177891628404], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59035489622], better: lower, tolerance: 1%, gate: false}
  delay: {values: [118856138782], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [118856138782], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [170], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [6], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [80028300617], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [6], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2550075244918], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [740645498079], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [136347710264], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [354], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [658952], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [320000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [333258], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [28], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [28], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [54], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [97854910202], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2334244686], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [701287627], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [638448696320], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [102196801759], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
