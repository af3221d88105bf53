# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: failing-snapshots
scenario: 0c2d0ea0a64eeadc301743124e9a8a3c
scenario-file: '../../scenarios/library/failing-snapshots.yaml'
not-simulated: []
recoup: '0.8.0'
model: 12
source-digest: '591f81d4e55569d5'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
runs:
  - seed: 1
    state: FINISHED
    events: 1904
    fingerprint: 99f3efe87dbe52828a1ae2e6bb7f1ade
    layers:
      F1: c8f375a0d8148bc1875fdf8206624b13
      F2: a84a36e22719842b1722bdb966ed5726
      F3: 1a31a511651de0a3940eec4c3c2dd27b
      F4: cf7d44ca86e383e0434c807ade29c361
      F5: 458f149129807e112054a33f825fb4e4
      F6: f546db37bf3ac57d7f0c0ef71b8ffd19
    spacing: 64
    points: [
      30a8286a8c870b9b, 1f9dc07054284830, 6c2b847b4a1571a7, 1398c8f9339cbd12,
      b4a321e92392e964, d6b82f21ca43ee76, b6232c98ca751c0b, af706cc3288a413d,
      c279b0b8ba78004c, 88a7692b7b0c9800, 774a54cb18d25a0f, 998758ffa2a93c6e,
      2468a5f54bd200db, 53d790bd6f4771cd, f150a48a272821d4, 401d72490ab89891,
      538fe591f1965dd9, 8a579f1b50627cc5, b75e35bf04fe8c92, 06d468429f120e01,
      9ad62dcf9f7a64ac, b212df3fb6ed7f2f, 0bd51a4f8cd32732, a0e96e4d76aab3bc,
      4bdfbb4a52b16f27, ac354cebfd7b238d, 3202ea5cf213d34e, eb02850f2b025296,
      56844dc72be7bb59]
metrics:
  events: {values: [1904], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357269108285], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31732488149], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31732488149], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [383], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18550840552], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7388690606890], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [344790684773], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [234552747986], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [790], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1777084], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [240], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [240], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [38], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1336384], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [180708], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [240], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [240], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [268], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [338709850148], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [33828353], better: lower, tolerance: 1%, gate: true}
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
