# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: worker-too-late-adopted
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2147 slot-h, delay: 1.591 min, written: 1223 KiB, requests: 64, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2147 slot-h, delay: 1.591 min, written: 1223 KiB, requests: 64, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2147 slot-h, delay: 1.591 min, written: 1223 KiB, requests: 64, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2147 slot-h, delay: 1.591 min, written: 1223 KiB, requests: 64, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: edb27acbe9cfb0b6430159add18b93cf
passed-as: 'cc7213803025fc46afb2d5d22e29f2e7'
scenario-file: '../../scenarios/worker-too-late-adopted.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 799
    fingerprint: d97b196393894daee0a0d8b47918356c
    layers:
      F1: f621f6b6c461c46dd5261987931fb5b5
      F2: 0e976fe138eac5000984de3c006e0522
      F3: 67d207429ed06e6e2b206353e51bf0e6
      F4: f62831df4cf56ddb525bd5b3910efb90
      F5: af81114bb392b98718819eb9cf5186a5
      F6: 805e648caf7824925bcd8a8fdb0f9890
    spacing: 32
    points: [
      8489f34259fddb26, 2908aafc36662594, f30d266ff32ff63f, f1fa043bf9b6d112,
      4e63dd8f70a65392, f3ed82bb308cce4f, 46caf5d12cec5255, 308c0062d6017249,
      ac63347712497689, 4cef3df8b26a8bbd, 94e947ddd1b747f4, 41fed052e2483fe9,
      ed23e9043402ce38, 8efdad446cbccea2, cc865a21f96645c3, 37d44714a281ee47,
      6b43826c359d5e07, 51d454fdc8ffce20, 0afa892394be839b, 3c54415294be839b,
      7034d8c62601c6d3, d65b1c18ac234b68, b0b96359c5f7d37b, b4c356bdced952da]
metrics:
  events: {values: [799], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [165412489317], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [69938715227], better: lower, tolerance: 1%, gate: false}
  delay: {values: [95473774090], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [95473774090], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [204], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [43], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [69350398399], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [61], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2601121134332], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1828117540203], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [773003594129], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137819251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [192], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1252762], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [49], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [653552], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [596518], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [49], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [49], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [64], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [96059167714], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30023610169], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27738360], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27550156], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9261], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [805306368], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [136385588291], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [93153527968], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [28420694588], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [7342252850], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
