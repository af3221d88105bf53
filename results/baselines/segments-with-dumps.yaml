# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: segments-with-dumps
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 196 KiB, requests: 125, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 196 KiB, requests: 125, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 196 KiB, requests: 125, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 0 min, written: 196 KiB, requests: 125, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 0a45902984efe5caf7b072b9c5ff93c6
passed-as: 'c5de596067ccd449b7dca6f0f22b72bc'
scenario-file: '../../scenarios/sweeps/validation/jobs/daly.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 422
    fingerprint: 4938c078544abb1a566dfd48ed6c3cb4
    layers:
      F1: fd5a0d5731815b65c8a2c87bca05fb47
      F2: 3258ca92e0a00944b2987a9d949e807c
      F3: e90a6a3d32de36e1402f7ec068ed7046
      F4: 7b27fde426ce8d874953d3fa220e3642
      F5: 609c31ede4f96f1bc91a1acc9beb333f
      F6: 0c835f4453702cfb7edf9aaf97e9e0ac
    spacing: 16
    points: [
      4d325b358fea82f8, f328efa87df17b20, 28727b9767725808, 253632ef4dea3c9e,
      9eb0634be3062975, a4d3995eb3f871b4, 07f99f9a6ed392db, fdb0841917b3303b,
      4ff5e0c44dad3914, c3ca39af19637700, e1d53d9ff108dcc7, 554656ebef803366,
      56ef8bb54957438a, f9d451370a49945a, 616d7f7ffa644273, 42f9f93338f41358,
      3ffad0313fea3ca8, ba7d658616633e36, 90c1843eaa102644, 813a3299957d2f59,
      8f21267cbdfa5e91, d71e906d55b39c97, 08f1ebc87fc402d3, 7367937c086b5043,
      da915784cc01a5e9, fb4bcd3c1b27c510]
metrics:
  events: {values: [422], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [439200000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [439200000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [60], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [60], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [439200000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [439200000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [61], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [200726], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [61], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [61], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [59], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [61], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [61], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [125], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [439200000000000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25657344], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25657344], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [0], better: lower, tolerance: 1%, gate: false}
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
