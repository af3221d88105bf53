# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: storage-quota
scenario: 100bad47e9ec36ece4e92d751a9c7ac0
scenario-file: '../../scenarios/storage-quota.yaml'
not-simulated: []
recoup: '0.6.0'
model: 9
reasons:
  - {recoup: '0.5.0', why: 'Model 8: timed storage faults.'}
  - {recoup: '0.6.0', why: 'Model 9 simulates REPORT-RACE and NEXT-RECOVERY.'}
  - {recoup: '0.6.0', why: 'Baselines of version 6.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2294
    fingerprint: 000bfd310c66862859ce963574d6dc42
    layers:
      F1: f11571d1fc97284a7e214e478b0a2716
      F2: 6e3000d544d4581f3f6af794fc186bc7
      F3: 01c97446569cb9ae8e331e17b637fd3a
      F4: 86edf6fd03822bf753688782088bbc61
      F5: 4af785f557be51889abb14ede84ef103
      F6: 8e7e900acf3173f99690bc52e87eeed9
    spacing: 128
    points: [
      2822e04b1f61b91d, 46770e7f1f61b91d, 3af530001f61b91d, 29079e321f61b91d,
      eafbd93b34e3f863, 09c1e3fd34e3f863, 9b72fcea34e3f863, 2d20942a34e3f863,
      d1e5732dfe14efa5, 395b7757fe14efa5, 30dfe19ffe14efa5, f6e9b6f8fe14efa5,
      1ad9f089fe14efa5, 969a4f18ed40c737, 854b39f6ed40c737, 0e297936ed40c737,
      fefb3078ed40c737]
metrics:
  events: {values: [2294], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [144489565289], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59029995241], better: lower, tolerance: 1%, gate: false}
  delay: {values: [85459570048], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [85459570048], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [100], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39344040023], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [100], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3519563063486], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809432642909], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1710130420577], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [17], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [4198332], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [379], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [26167680], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4028], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [14], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [49789049401], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [55370804454], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [40141560], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [38975172], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1234803095], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [1159710450980], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [171892555217], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
