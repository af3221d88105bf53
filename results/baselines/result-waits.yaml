# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: result-waits
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 9.946 min, written: 1198 KiB, requests: 309, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 9.946 min, written: 1198 KiB, requests: 309, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 9.946 min, written: 1198 KiB, requests: 309, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 9.946 min, written: 1198 KiB, requests: 309, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: f9e4beecee37f72dd63848e7f5e96547
passed-as: '8e0ec6784ac20be4269e32a5c13dfa22'
scenario-file: '../../scenarios/library/result-waits.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1889
    fingerprint: a8cb7810fd33d1327c638f46af1efb4a
    layers:
      F1: e7458762e687ef7d5e467d5368eeaffb
      F2: 0951458246d17072169462d407fbe75e
      F3: 8b51d400cbd8b507b2296f4227ba5811
      F4: 875d1ddc346ee7d5c6a6a3fdccdc9b12
      F5: dc39a0c083c4321eb8c8299b43177123
      F6: 7438fe8243f30d01c0886ec04c1a5c1d
    spacing: 64
    points: [
      f28c58502fe54c86, 6ffef8354d726cdc, d5889e80c0da2172, 60f9803e0b05b73e,
      cf32641583db21d2, 4dca52f33d3c435b, eb4234136dddf4fb, 0990b0db9cc90ab0,
      ce308f9c623b8e14, 09bdae1b99cb210f, 332b30fd07b8a692, 7fe6e88aa2055a77,
      f41d12e4c41c2cc3, 50669647cee70d88, e43fce9cadcaa005, a6c0ca513849a5b8,
      b07937530c60d1e3, ab48ec9143a70aad, d66eafcaa5a83ab8, 47cbfb69a66888b1,
      8fc643287eaec341, 37175cf35990ebfc, 712785be0a18db92, eef61fa11349f690,
      c19ff915e730cd97, f51af92bc1472d78, f5ad3a6bb3baf7d3, cf8a7b094ed3dedc,
      39d7c14dbd10897a]
metrics:
  events: {values: [1889], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [922281253934], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [596744633798], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [596744633798], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [355], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7043899922117], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [522], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1226583], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [222], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [221], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [972288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [67], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [222], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [222], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [309], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [324000956695], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [598280297239], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [270532608], better: lower, tolerance: 1%, gate: false}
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
