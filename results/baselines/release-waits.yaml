# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: release-waits
scenario: f7f9f47b1e8edb0b08a601939c78e780
scenario-file: '../../scenarios/library/release-waits.yaml'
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
    events: 1934
    fingerprint: c204c4ae437d40247160b3d0b7fea322
    layers:
      F1: 18efb882003c54c1d35966087d546de2
      F2: 889581356505c5d7f849eede34ce9768
      F3: 3be90f764d2e13c0326a4fe83d3da777
      F4: 01bbfe9bdbc3742aca53468d6f1151cc
      F5: e3a0f0d7c06a01b9bebcc391c71b8fd5
      F6: c3fc020577592c79826628a0ced530ef
    spacing: 64
    points: [
      2b4c77672fe54c86, 2c949c554d726cdc, 6e7c371cc0da2172, 156f76c70b05b73e,
      af995ff283db21d2, 8f6af9173d3c435b, 363f65e26dddf4fb, 8dc80e989cc90ab0,
      e46f3583623b8e14, d13c87e599cb210f, 7735813907b8a692, 6a1cff8ba2055a77,
      8a43f749c41c2cc3, 69fe3549cee70d88, 5a951d9badcaa005, cc6ad01d3849a5b8,
      6f62db030c60d1e3, e82a007d43a70aad, bab52595a5a83ab8, 5fa523bf36c1d2bd,
      92a973341fc3f0d8, a065ee7d959c8bd9, abbd089b976efd3d, babc2f9acda13526,
      e117191d0f085042, c956f30edee23578, e3f5f29cd7fe3d55, a10ccb4d8507505b,
      41a51961ae8b9b84, 3ee065751a3680d5]
metrics:
  events: {values: [1934], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [397732490380], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [72195870244], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [72195870244], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [404], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [26], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [23748846812], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [26], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7832882437959], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [788982515842], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [206196954992], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [813], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1414736], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [228], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [228], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [33], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [972288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [192245], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [228], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [228], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [257], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [373975225983], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [33843095], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [272629760], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [285324073127], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [503658442715], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
