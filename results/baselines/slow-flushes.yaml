# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: slow-flushes
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.09404 slot-h, delay: 0.5877 min, written: 1199 KiB, requests: 234, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.09404 slot-h, delay: 0.5877 min, written: 1199 KiB, requests: 234, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.09404 slot-h, delay: 0.5877 min, written: 1199 KiB, requests: 234, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.09404 slot-h, delay: 0.5877 min, written: 1199 KiB, requests: 234, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: deb614a9391c74d5762305e7e365be89
passed-as: 'bb3b41e9017099a6390cc41c4259e6e5'
scenario-file: '../../scenarios/library/slow-flushes.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1736
    fingerprint: 8442e7aa07964afdc9a6c5f515704699
    layers:
      F1: d39d3cd30af751cd4d47a0c3b2cb966d
      F2: 16a99f46091d975f781bc7a7d347099e
      F3: 1c8dbcf7db796ba158040b8a19e139ac
      F4: 401851737624b3fd1f1e22a28cda0160
      F5: 7200d66a025fb08cfe775ddb6bc70830
      F6: eb55d7db16d06d28aa7cb89ce9a35e26
    spacing: 64
    points: [
      56d713718c870b9b, 35c8585421664417, 3f9d24ebc5717463, 3a5ac84f2b4c838e,
      11cf6d31fb40aa64, 6e1703489ace10af, 1fab24a9b3c166c5, e36c198e21adc688,
      96a9d0e9abd9c706, b7ad60c9ce0f558b, dacc098b28ab73f1, 0c3151a12fbf3f88,
      7f08cce4d22ff395, 2483bc2419228065, da60f534eed953f7, 52b56f6bdf6be254,
      ada13c9278f53ad1, cbd85567661cec16, 42b819e11e06831c, 7a98a49a2dc1ebc0,
      c910c706652e6e4f, b31328e2ddd67ce2, 25d557a9e30300d1, 57d6675711287ef8,
      609e7570be5a5d3e, 8581903a92235db6, 1ce8674d0774f1f0]
metrics:
  events: {values: [1736], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [360798882621], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [35262262485], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [35262262485], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [383], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18800925936], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7382445092444], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [338545170327], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242539169050], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [531], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1227461], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [206], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [204], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [972288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [208214], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [206], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [206], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [234], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [341989539100], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [283913737], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [270532608], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [207256663707], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [131288506620], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
