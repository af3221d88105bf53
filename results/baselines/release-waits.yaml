# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: release-waits
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.2192 slot-h, delay: 1.203 min, written: 1382 KiB, requests: 257, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.2192 slot-h, delay: 1.203 min, written: 1382 KiB, requests: 257, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.2192 slot-h, delay: 1.203 min, written: 1382 KiB, requests: 257, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.2192 slot-h, delay: 1.203 min, written: 1382 KiB, requests: 257, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: f7f9f47b1e8edb0b08a601939c78e780
passed-as: '9d52138988958c8105b26514e0609aa4'
scenario-file: '../../scenarios/library/release-waits.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1934
    fingerprint: 4cea9eee6ba7532cc838b314f4cf220b
    layers:
      F1: 23f3adf3a322197bfc55be9a863db039
      F2: 889581356505c5d7f849eede34ce9768
      F3: 70cd9f51aa631e782117dea3bc8cd9a4
      F4: 01bbfe9bdbc3742aca53468d6f1151cc
      F5: f947caa40d91679a753856dc9a946e23
      F6: e6a0e54dba0faee4938734cb0bc20eb4
    spacing: 64
    points: [
      1df920ac2fe54c86, e4b3bcfc4d726cdc, de07995ec0da2172, 3b9197f60b05b73e,
      b79a32b783db21d2, 68b794763d3c435b, 583a00cc6dddf4fb, 6d6680749cc90ab0,
      b2d9277e623b8e14, ccbd29d299cb210f, 31eb82f007b8a692, deb40457a2055a77,
      0d47a00ac41c2cc3, c297dbffcee70d88, e72fda51adcaa005, ee13c5693849a5b8,
      30bc828c0c60d1e3, 6063da3543a70aad, 432dda9ea5a83ab8, f620960036c1d2bd,
      e9b615251fc3f0d8, 9fc3a040959c8bd9, 802695f0976efd3d, 4b9081c4160c29b6,
      768a2e0ffb1ec100, 67366b8b0b198eb5, cd56d7fed77f82ea, 1eae7d7e001f9934,
      47e59ae1d8cbbe93, 6a97934cc4a4cc20]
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
  orphaned: {values: [206197638992], better: lower, tolerance: 1%, gate: false}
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
