# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: result-waits
scenario: f9e4beecee37f72dd63848e7f5e96547
scenario-file: '../../scenarios/library/result-waits.yaml'
not-simulated: []
recoup: '0.8.0'
model: 11
source-digest: 'a4f15bb669e95ebd'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Storage faults pass through the client of HDFS and S3.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1889
    fingerprint: ed737ef7ce8144168b3ddfa9cd131bbc
    layers:
      F1: 34d692c983608c98499bc053da382081
      F2: 0951458246d17072169462d407fbe75e
      F3: cd6f36d7dcb00cfc49cd56164102dc24
      F4: 875d1ddc346ee7d5c6a6a3fdccdc9b12
      F5: 3e8762aafe736565c27e579957c755ac
      F6: 7438fe8243f30d01c0886ec04c1a5c1d
    spacing: 64
    points: [
      873421cb2fe54c86, 5dd3331a4d726cdc, 4a145affc0da2172, d1aecc470b05b73e,
      ce83c74383db21d2, 1f1044683d3c435b, 835964906dddf4fb, 9d1ef3f69cc90ab0,
      f219e8cc623b8e14, 7e48c59899cb210f, 37f0c58f07b8a692, 2e84f61fa2055a77,
      4fcbd208c41c2cc3, 9accc84ecee70d88, 896e82faadcaa005, bb7be3603849a5b8,
      6e249b4b0c60d1e3, 423b0fb243a70aad, a7afe52ca5a83ab8, 4de644b1a66888b1,
      16c1e5ba336c9069, 76053e4eb54fa273, 20e6dd41f8d36e57, bb92410ac86714e0,
      20597b040b292381, b8d946ad1aa2fd0a, 8c05b1804392a6e3, 8770659900135001,
      5270e858f21f9099]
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
