# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: global-failure
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 1.271 slot-h, delay: 3.548 min, written: 2353 KiB, requests: 399, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 1.271 slot-h, delay: 3.548 min, written: 2353 KiB, requests: 399, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 1.271 slot-h, delay: 3.548 min, written: 2353 KiB, requests: 399, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 1.271 slot-h, delay: 3.548 min, written: 2353 KiB, requests: 399, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 7955bcc70b5b883a6b697a094c946755
passed-as: 'c5544eb69c08e0f04af74cfd6c4096db'
scenario-file: '../../scenarios/library/global-failure.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 2978
    fingerprint: 6e6a707d685d1fafb4c4efb56f2571f7
    layers:
      F1: b8a639c9780869cabf0d5736936ef4fb
      F2: 05631f93d9fc747cf7d2b7a23791b440
      F3: f0262483f34b284ca84367f567dbd2dd
      F4: 42889b677346d7cf0779eed785741024
      F5: 99a5f0ef827157bbde9265ca6dc094c6
      F6: a894e3f5afe117239ef696cb706a248e
    spacing: 128
    points: [
      6ffef8354d726cdc, 60f9803e0b05b73e, 4dca52f33d3c435b, 0990b0db9cc90ab0,
      09bdae1b99cb210f, 7fe6e88aa2055a77, 50669647cee70d88, f003a2354942821b,
      868f9f46de7f6843, 933a9e591d648e91, ffaa8c82541ecb11, 8d6d587251aef37b,
      1e69eb9f27f927ad, 3e4b7c50b1854e5e, c469be7c6c8b9d03, 5c85e68717603e01,
      53b3b3f31f88de0b, 66a906a260511702, 37f39c944974db5e, 282f6403b3530c4a,
      2d00aaab94e266d2, a0db69a8c174ec19, da568ab8be65a8d0]
metrics:
  events: {values: [2978], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [538422403977], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [212885783841], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [212885783841], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [614], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [211], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18553512951], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [23], better: lower, tolerance: 1%, gate: true}
  busy: {values: [11619994932965], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [4576095010848], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [245626877631], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [899], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [2409276], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [363], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [363], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [51], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1938432], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [554401], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [363], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [363], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [399], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [519860473441], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [36500752], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [277872640], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [234198519331], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [34452205782], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [393610825071], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [3913833460664], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
