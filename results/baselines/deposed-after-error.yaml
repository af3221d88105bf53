# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: deposed-after-error
scenario: 9c4dbcef7148d1a5cd3e8ded03cc20ec
scenario-file: '../../scenarios/library/deposed-after-error.yaml'
not-simulated: []
recoup: '0.8.0'
model: 12
source-digest: '9d4408a00c0acc9b'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
runs:
  - seed: 1
    state: FINISHED
    events: 1996
    fingerprint: d82865d69a1a639c5e26cb836bfab959
    layers:
      F1: 30dcd329aad6432a796a0d0e2caaff9d
      F2: ee7ecdd555e33de2baa51c15401fcbde
      F3: 3e4a8bee2e7567acb4a5416358b99bf4
      F4: c15cedf08ea3dd749bfb36ee52be65ef
      F5: 55727de45fd6a6a5e247fa903e499f11
      F6: 4959b5187a49cf6678a2cd2f8dd1ddc0
    spacing: 64
    points: [
      2dab2e122fe54c86, 8b7b20ca4d726cdc, 3b2e688ec0da2172, 5d5335f9cd1e7b41,
      f1a27a7b314e586d, 07fa53325df268df, dfdfe98e033003d7, f927cfca26bb4a23,
      6ae9c7b332f1609b, 659d2f984f447f06, 44fa96611b76fbd6, 236eb209fe5638d0,
      870126b4ab6501b4, d65c07886206c64f, 87174454b667f303, b918c8cbc4793246,
      334596cdcc81e818, 430aee18aa7e6bea, e1ab0942cb7c2eb8, 334e40e22efc9dd1,
      a20b4484f630fa05, e53d09134247580b, 3b444260e36bb8f0, db5160612e0461df,
      6581fbd60718ea03, 8042785ed34c2d30, 4f8847b5f30d2278, f6b7bf65aea2c31b,
      ff9cd9fb62cce64a, c3c7ddc7f98a9f53, 8ea1a9538fb5ce33]
metrics:
  events: {values: [1996], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [358126113364], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [32589493228], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [32589493228], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [395], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [16], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [9377873862], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [16], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7581514485418], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [537614563301], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [21609803010], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [915], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1472875], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [227], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [227], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1090240], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [248367], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [239], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [227], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [13], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [307], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [342748239502], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [9157185843], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [293601280], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [228066406960], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [189159586229], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [33978692008], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [86409878104], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
