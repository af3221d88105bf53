# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: failing-snapshots
scenario: 0c2d0ea0a64eeadc301743124e9a8a3c
scenario-file: '../../scenarios/library/failing-snapshots.yaml'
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
    events: 1890
    fingerprint: 015dc3ec8d805918ff27dfdeef446f46
    layers:
      F1: 2fa53837acd8b410f0bed09e1f360af1
      F2: 461db00780b8311234152eca616bbdf5
      F3: 27c1ca56c4f9e65faa1b7e3574581aaf
      F4: a25c77d3ff42bc0dd465c3afe413c56f
      F5: 56777429065368362f4ad5205d5ea52c
      F6: 68bfef51d4d0c310304a2bb4fa9985de
    spacing: 64
    points: [
      0da5b6378c870b9b, f224914a54284830, c506f134c617c8e2, 1a7a4bf1e55dad33,
      eba21a8d232fde84, 40f4bbd8a3b2e709, 43de46f1439659b5, 3fa35332a6d85808,
      c7c2c98cea877f90, 67f4f56da463ea4b, deab8a565e995cf7, 626bdd106106c700,
      f694855b7da7c9c7, 744da8c9a0e34c60, 2fb11540bb5b0ca7, 8ed26643df2542e3,
      d50d0b545ca23b31, 1a7603419d2c0a50, 903efc9961a53124, 39ce0d7034c033f7,
      5e0f373e5f0c6d1f, 994303788d582a4c, 905f00ef08f48f81, de0724235566f917,
      175c0e77e0129892, 318db2efc03afa18, c6fe5f0c2210f95b, 28310db77fc5377d,
      7579ac8673daeb34]
metrics:
  events: {values: [1890], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357268370598], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31731750462], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31731750462], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [383], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18550102865], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7388690606890], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [344790684773], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [234552747986], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [788], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1289086], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [236], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [236], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [38], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1336384], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [180708], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [236], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [236], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [264], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [338709850148], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [33090666], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [273678336], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [226070072170], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [27299086810], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [91421525793], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
