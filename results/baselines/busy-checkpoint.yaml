# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: busy-checkpoint
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.1863 slot-h, delay: 0.8181 min, written: 8259 KiB, requests: 64, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.1863 slot-h, delay: 0.8181 min, written: 8259 KiB, requests: 64, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.1863 slot-h, delay: 0.8181 min, written: 8259 KiB, requests: 64, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.1863 slot-h, delay: 0.8181 min, written: 8259 KiB, requests: 64, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 32eb81b0c58fb1d1a9f1a1cd7b77ad46
passed-as: 'db000a870003a776f7211d6b5a79531c'
scenario-file: '../../scenarios/library/busy-checkpoint.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 684
    fingerprint: f86e2a422c46a27b3f997716a4a4236c
    layers:
      F1: dd797b8b7dd353cf4ec9c7aa4626eebd
      F2: 8c071cbd2fb3d9f02e81e7fd5812733f
      F3: 661bf2f3615090afbd119b78c937b821
      F4: dc631d50d5e7b2a17246491ebeccec2b
      F5: 7d309237abe47e6b7ae476661ea0a177
      F6: ae3b26a92e206f23228daffe42fd8c6a
    spacing: 32
    points: [
      fea86399372f49af, 0d59ed29372f49af, abc649a6372f49af, 182a50f2f63ed4e7,
      9feffd71915c7850, 17b2c57064ac5ea0, 0e62e6426b82a7f2, 21a298f25ce008ed,
      2b486a45e469175e, 950ac9dd871c4051, 6d6ce3e00af21400, 7fdaf5d7e55b6bd0,
      09fc8e458d01a206, f4c48c6f8d01a206, 5e0982418d01a206, 74e34ea98d01a206,
      8a7cdb7f6113517a, 0eb6a2d0723c51ca, 2878ed680586378d, 7a7a71cb4ba68b99,
      ae968c2c0e8d5721]
metrics:
  events: {values: [684], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [79053923069], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [29968726756], better: lower, tolerance: 1%, gate: false}
  delay: {values: [49085196313], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [49085196313], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [100], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [137], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [35], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [22755421155], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [35], better: lower, tolerance: 1%, gate: true}
  busy: {values: [1691882328818], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1021040475736], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [670841853082], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [6812004628], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [231], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [8457376], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [52], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [51], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [5], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [4096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4391817], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [52], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [51], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [64], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [56302270255], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [4226223030], better: lower, tolerance: 1%, gate: true}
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
