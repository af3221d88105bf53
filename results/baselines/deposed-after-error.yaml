# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: deposed-after-error
scenario: 9c4dbcef7148d1a5cd3e8ded03cc20ec
scenario-file: '../../scenarios/library/deposed-after-error.yaml'
not-simulated: []
recoup: '0.8.0'
model: 11
source-digest: 'a4f15bb669e95ebd'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1996
    fingerprint: d24ee182b02f2915fab803fe02aad95c
    layers:
      F1: 002bcfcfe607dcfe46534fdcdfaa094d
      F2: ee7ecdd555e33de2baa51c15401fcbde
      F3: 3e4a8bee2e7567acb4a5416358b99bf4
      F4: c15cedf08ea3dd749bfb36ee52be65ef
      F5: 55727de45fd6a6a5e247fa903e499f11
      F6: 4959b5187a49cf6678a2cd2f8dd1ddc0
    spacing: 64
    points: [
      907e6bc52fe54c86, 49aba3724d726cdc, db5703eac0da2172, ab7efdf5cd1e7b41,
      65daa8f2314e586d, 43b6ae6e5df268df, cad45707033003d7, 7fa0f47926bb4a23,
      0eb72ab232f1609b, da0fe8c74f447f06, 19d09ede1b76fbd6, ba8b25e3fe5638d0,
      f221a78bab6501b4, 0ab0645c6206c64f, 2205e21db667f303, 740d8423c4793246,
      cb2f9e28cc81e818, 89bcee97aa7e6bea, 348124a8cb7c2eb8, 5610d4762efc9dd1,
      e4b3f8a6f630fa05, cb864bdb4247580b, 6d78af64e36bb8f0, 981909b42e0461df,
      5fa660390718ea03, 8212e43dd34c2d30, f59ed5b5f30d2278, 27fe73c0aea2c31b,
      73ccfc7b62cce64a, 12e5152cf98a9f53, ed563b638fb5ce33]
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
