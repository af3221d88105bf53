# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: kubernetes-new-leader-first
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.7055 slot-h, delay: 1.464 min, written: 599.6 KiB, requests: 15, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.7055 slot-h, delay: 1.464 min, written: 599.6 KiB, requests: 15, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.7055 slot-h, delay: 1.464 min, written: 599.6 KiB, requests: 15, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.7055 slot-h, delay: 1.464 min, written: 599.6 KiB, requests: 15, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 51bb7d512cc2ca1236256b84af6d4c6f
passed-as: '1000023ab76820410c780d069317d4d3'
scenario-file: '../../scenarios/kubernetes-new-leader-first.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FAILED
    events: 1051
    fingerprint: db958c4781f8fdbf991bacdced41425c
    layers:
      F1: 88959d0f56dce44629271848642e16a4
      F2: da1e1aed042368acd6e9af594afd26f6
      F3: f77ba6fa3ac34caceb286002de5d6a6d
      F4: 4253e973974d1255ed16197c3a6dcb94
      F5: 43600c4e4a74084567bdc3860332ce21
      F6: 7cd163b39b996387739fd5669193f9b2
    spacing: 32
    points: [
      d24652af59fddb26, 7fbdb20959fddb26, cd6297101f61b91d, 2822e04b1f61b91d,
      7771c92c1f61b91d, 4d9a5c621f61b91d, e8268a851f61b91d, 46770e7f1f61b91d,
      365674ef1f61b91d, bb8d0aec1f61b91d, de215c8b1f61b91d, 3af530001f61b91d,
      23a1ae531f61b91d, 96a0738e1f61b91d, 481dd9171f61b91d, 29079e321f61b91d,
      9c94046e1f61b91d, 9ce5ca9c1f61b91d, 41e1161ad8d8a908, c4697b79d8d8a908,
      0ec3e0d5d8d8a908, 428c6271d8d8a908, 447b246ad8d8a908, e3b0bad2d8d8a908,
      16bacd5cd8d8a908, 0e519872b9913141, 7755783cb9913141, 48599b82252ab59f,
      d928cae3252ab59f, a99bb44a3bf5406b, 7e2c2c1c3bf5406b, 469068473bf5406b]
metrics:
  events: {values: [1051], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [87867788746], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [28837793505], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [87867788746], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [160], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [8], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [21861613410], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [8], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2539627495715], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [2539627495715], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [91], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [614028], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [327096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [614028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [6], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [6], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [15], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [66003252132], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [34277157], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27411960], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27195688], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9806], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [617401548], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [908000000000], better: lower, tolerance: 1%, gate: false}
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
  lost-work.partition-released: {values: [25487071572], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [976864671155], better: lower, tolerance: 1%, gate: false}
