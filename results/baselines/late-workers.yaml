# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: late-workers
scenario: 820d633f9a6579adbd37ce90cea13bde
scenario-file: '../../scenarios/library/late-workers.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 13913
    fingerprint: 61d5d63aa5dc8a5108378cbc1ad31aa5
    layers:
      F1: 87068bdd29083924ef055e3866a80575
      F2: c3a0e9907c6af55eec0bcda950b8fdeb
      F3: a19e007156cafab1512b7a08e402bd45
      F4: a8829a5184f14f662551634b190f8afc
      F5: 36fae986991ce67b05f679e9d92ee2f6
      F6: e55ef76b4719e62d4e9082723b8e7407
    spacing: 512
    points: [
      30e6d23b91137328, 5103363b5d62f3b2, bd4e7cf2683ea4f7, 6a78bea9bfa925ea,
      67d13c26d2f67869, a1dcd998bed50e6c, 6271e2c3ff0e51be, 6014a2efc11a5a6e,
      b9b767dcae562052, 26d316520a103d39, 6c8dad7d759bda8e, 53eb424f339ad866,
      4b9f9d9d86f0f313, 5caee7277c40f460, 100d5b8f9218826c, 815b29ca01610470,
      aa09cfa6f6369d61, 9c711e75156d020a, e5f20f4385f6ed49, 1334593295fea7bb,
      87e06af17c4a23b4, 5ae4f12c23138a6d, d4660d8c1a6b9f08, b84432c2bd0aed23,
      c3d8ba02087c8a66, f9ab16fccc3f5dc8, 4a5a41375d3aa227]
metrics:
  events: {values: [13913], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [1296329354007], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [999440735879], better: lower, tolerance: 1%, gate: false}
  delay: {values: [296888618128], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [296888618128], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2200], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3268], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [509], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [128187801083], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [718], better: lower, tolerance: 1%, gate: true}
  busy: {values: [296281454356192], better: lower, tolerance: 1%, gate: false}
  useful: {values: [264400560390154], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [31880893966038], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [10363554197178], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [7591], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1944719], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [653], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [653], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [45], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [849505], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [653], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [653], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [725], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1168133135339], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [100010627494], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [20971520], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [7437651004365], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [24323242961673], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [120000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
