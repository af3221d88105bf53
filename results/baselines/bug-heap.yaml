# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: bug-heap
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 100%, lost-work: 0.01925 slot-h, delay: 1.271 min, written: 98330 KiB, requests: 105, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 100%, lost-work: 0.01925 slot-h, delay: 1.271 min, written: 98330 KiB, requests: 105, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 100%, lost-work: 0.01925 slot-h, delay: 1.271 min, written: 98330 KiB, requests: 105, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 100%, lost-work: 0.01925 slot-h, delay: 1.271 min, written: 98330 KiB, requests: 105, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: 4e35e671c9a593db610674fcefbe1fde
passed-as: '20b33015ce8be99573fec81a3a7a7134'
scenario-file: '../../scenarios/bugs/heap.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FAILED
    events: 73
    fingerprint: f14e83465af7c3a0e1f0b051baf392d3
    layers:
      F1: f0545f0ffaa2509c70fd09e29af3552e
      F2: d2a334ac67455a76a804a6cae0e75801
      F3: 7694e1d0d37e0ad07750a1180c603f74
      F4: c75d02739efb420e9f377d981968d439
      F5: d21b9289bd94cdd714764f4edba2433e
      F6: 301db78131006b0976efce6c6186deda
    spacing: 16
    points: [
      f8a82e022adfe546, f4811b58bc54e196, bf4b5cdba8306ae8, f8d456649df20ac6]
metrics:
  events: {values: [73], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [76274980685], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [71753500000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [4521480685], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [76274980685], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [0], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [7], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [5239015685], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [6], better: lower, tolerance: 1%, gate: true}
  busy: {values: [69282965000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [0], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [69282965000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [717035000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [100684850], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [13], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [12], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [100663296], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [83886080], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [80], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [13], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [7], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [80], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [105], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [71035965000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [239015685], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [226549760], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [142663680], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [9282965000], better: lower, tolerance: 1%, gate: false}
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
  lost-work.job-failed: {values: [60000000000], better: lower, tolerance: 1%, gate: false}
