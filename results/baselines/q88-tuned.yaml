# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: q88-tuned
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.2862 min, written: 13060 KiB, requests: 111, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.2862 min, written: 13060 KiB, requests: 111, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.2862 min, written: 13060 KiB, requests: 111, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.02286 slot-h, delay: 0.2862 min, written: 13060 KiB, requests: 111, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 9616eda4fbffc84741f24eb563497bb0
passed-as: '11e3cf23588acb6157bf56d00a45b411'
scenario-file: '../../scenarios/tpcds/q88-tuned.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 17727
    fingerprint: 0aeedd56b78d40eac4895b2494a943d9
    layers:
      F1: 901e5d74224ca69ef29c9fd20d00dbbb
      F2: 79fef0ce9cf1934e64fd4a3b36800a2c
      F3: b3473dd227aec48c4259ade0f49cc91d
      F4: 5e1713814e350446225113013726bbe3
      F5: 493005b08bac7822c7ab58a151afc63a
      F6: 4bd4a697c708bfc8be67545fd5dbc7d8
    spacing: 1024
    points: [
      4bc441f0cf0a186f, 4056dab317a49cc2, 8e6f2096176a8a58, 6f38b3fbe418f79c,
      0dc8ff1ec7ebc861, ac35f1289a9fba42, 6fcc551128ce7061, deccc2c2e406cdfb,
      56551f51dad4997e, 65ad0a8ef0d5bc62, 6782a9a3af0cfc55, b46bdbbe403dab4f,
      d969de9296915f99, 0f0a48f1dd7a00bf, 19388e79442e229d, 8738705b4301361d,
      8db1eaf932214cf0]
metrics:
  events: {values: [17727], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [262564825803], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [245393317594], better: lower, tolerance: 1%, gate: false}
  delay: {values: [17171508209], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [17171508209], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [3472], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3488], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [12028359717], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3934991921091], better: lower, tolerance: 1%, gate: false}
  useful: {values: [3852698776483], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [82293144608], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [165035517040], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3498], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13368685], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [43], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [43], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [63], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1766448], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [5092363], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [43], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [43], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [111], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [250533542882], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [496375087], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [59573277], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [58083481], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [216928], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [89600], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [82293144608], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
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
