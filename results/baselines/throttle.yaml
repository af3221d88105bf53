# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: throttle
scenario: e5476b501c4a49965c48489631ca7e4d
scenario-file: '../../scenarios/library/throttle.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1723
    fingerprint: 347d799f716b69639e87f6dbcf110a9a
    layers:
      F1: c27c2f1db703ae536bb3d40715f2ddef
      F2: 7a7ac95cdcd5ab973c3879253258fad4
      F3: be9e79cd484570d51d79c7708d7852ba
      F4: 9c8b55464f738659e077447a6f21dd0b
      F5: ef913e82e7dbacdda9901204a947ec9c
      F6: 7ee21f03b909f1f062436458d6172089
    spacing: 64
    points: [
      8a59840b57099f0c, 94074199e5e7ab20, 074eafaae3e34934, 68f2ef7fe3e34934,
      d006302eb6af74f6, 11ab98c8b6a0db64, 3cc52bb1ffa68f9b, 37e6ed43f46d7262,
      3e4f41e643e8a6c9, 8f026439ee00f141, 8b18ec9d50b6df78, db83ad02891c0b61,
      b6a1d35061f9172f, fe16c60fcfda4bc8, fe8e9bd13b2486e0, 7cbb47d731558f4c,
      b0a6a86e2d75732d, 15389951b6a69fbc, 544f7ef24835245f, 121461e711a1f2bb,
      8fb70b69829bda6a, 53b21d12997156d8, c1240f4a9f620ce8, d04705888258d403,
      2a26c4e9a71e5f39, 5ac4c4c5e24c52cd]
metrics:
  events: {values: [1723], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [470631372054], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [145094751918], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [145094751918], better: lower, tolerance: 1%, gate: false}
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
  io-event-store-events: {values: [524], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [5284206], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [205], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [205], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [30], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [970240], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [205], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [205], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [231], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [470622954469], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [8417585], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [282066944], better: lower, tolerance: 1%, gate: false}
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
