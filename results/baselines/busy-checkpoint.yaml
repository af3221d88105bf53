# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: busy-checkpoint
scenario: 32eb81b0c58fb1d1a9f1a1cd7b77ad46
scenario-file: '../../scenarios/library/busy-checkpoint.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 685
    fingerprint: f62577b464c634aba2691680883b7393
    layers:
      F1: 81da86b2506f0c3e246e2eceb534260d
      F2: 8c071cbd2fb3d9f02e81e7fd5812733f
      F3: fb0d5a11db1d7f98dbac05cebf3540f5
      F4: 798781a42cbd3a83bbe0bd7b80a0f952
      F5: 5558552e14432c99281550bfe22dcdd6
      F6: bb9c93d49405bc327315f30cfc80580a
    spacing: 32
    points: [
      fea86399372f49af, 0d59ed29372f49af, abc649a6372f49af, 182a50f2f63ed4e7,
      9feffd71915c7850, 17b2c57064ac5ea0, 0e62e6426b82a7f2, 21a298f25ce008ed,
      5c1e868d0991abb1, 0953037ab8931f3c, f86efcf609d2364b, e97f24d92b2e6b55,
      7ad13858557b5b68, b83b2e32557b5b68, 40734bd9557b5b68, 45f008ee557b5b68,
      d1f757abbf3f7041, e2516503a977a018, b7a321d84c809841, f02d5984e5a1a292,
      c6dc02ca7c418ccf]
metrics:
  events: {values: [685], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [79014756618], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [29968726756], better: lower, tolerance: 1%, gate: false}
  delay: {values: [49046029862], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [49046029862], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [100], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [137], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [35], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [22716254704], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [35], better: lower, tolerance: 1%, gate: true}
  busy: {values: [1691882328818], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1021040475736], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [670841853082], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [6812004628], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [229], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [8416307], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [51], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [51], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [4096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4350748], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [51], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [51], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [64], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [56302270255], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [4187056579], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [52156400316], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [26077700158], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [592607752608], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
