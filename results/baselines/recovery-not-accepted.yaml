# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: recovery-not-accepted
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 6.441 min, written: 160.5 KiB, requests: 147, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 6.441 min, written: 160.5 KiB, requests: 147, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 6.441 min, written: 160.5 KiB, requests: 147, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.475 slot-h, delay: 6.441 min, written: 160.5 KiB, requests: 147, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 4459a07193cddb5f70d2c050c3ec5cdd
passed-as: 'f1a25619fe8e64a6e4893c7194cbe794'
scenario-file: '../../scenarios/recovery-not-accepted.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 2199
    fingerprint: 358f37d3e368c052db8681599cba84ff
    layers:
      F1: ff63ffd716a8ec889f3871677c5d0df0
      F2: 1134fb080a559fa27d6556d8e7c855ac
      F3: e8c4ada6c64ff900b55553819e51e1c1
      F4: ffc7e31cd33062204ac6580f410050a4
      F5: c11b9db23658510b92c839b176103e7f
      F6: 0af2850654c6f7bb43bc57da4e7f3113
    spacing: 128
    points: [
      0452bb504cd5939a, e8d1bd544cd5939a, b9f21dc84cd5939a, af468e054cd5939a,
      24dc21ec88cf91fa, e17f675d88cf91fa, 3b8e32c7badf1daf, af61db91e6868f35,
      7202866f062da784, bcd6aed82cf30d49, 107dd5432cf30d49, d43f22d82cf30d49,
      cb2476132cf30d49, ce91758b2cf30d49, ac91ec182cf30d49, 8bdb2e2e2cf30d49,
      2e1097212cf30d49]
metrics:
  events: {values: [2199], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [445520842925], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59035489622], better: lower, tolerance: 1%, gate: false}
  delay: {values: [386485353303], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [386485353303], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [100], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [340371903278], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [100], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3519559281108], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1710129534269], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [302], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [164323], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [10], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [800000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [164323], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [49], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [147], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [26937079306], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [379254052185], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [617401548], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [1331602119889], better: lower, tolerance: 1%, gate: false}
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
