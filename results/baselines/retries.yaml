# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: retries
scenario: 8c249896aef19c2b5b19a252afd17093
scenario-file: '../../scenarios/library/retries.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2000
    fingerprint: 6fb465dac0f0e8e73fb9e5bdd23681af
    layers:
      F1: 207af62ccbc34c2af1704976a805aa59
      F2: d97f2d21868edc26c65465fb874a7555
      F3: b6a3dab65556ddb0789f84008901b9f5
      F4: 2eac5288c3e9fd289b4ec341cccefbcf
      F5: 1cc607aaaaf6d781523c4ba99e0240be
      F6: f8fab8cbd6cd82f83f0ba284183bc45f
    spacing: 64
    points: [
      509bc7d4888e7a3b, ca5820909d2aedcf, 5504e6f7c7b5ae8b, 56a2d358e2c6a525,
      f51b10ca30db68eb, dc3d9ad1b1f080db, 473c31a1fae7eead, fc3c384806b4769f,
      1834a11bdc15e214, 4de12cde9fc666b7, b0e3fdbc865f612f, ba7e32e74b74b628,
      07e237c1c431ec43, c9f7e041b2a431ff, c4797bd9f0d43351, f589dc2d8d53f0f9,
      967e3558f0f3be06, 9f57bddfd755742e, ffd5a46d3f1e23ae, f663c1e6c4562317,
      3c395364ebf2fbec, 1758c505b616148a, 9e67935817a5d5ef, 746209e00e7dcb98,
      664b4a8ca58e6834, 96e9ae0ff1692040, 3da73b7347d3dfe6, ae4087efb3ee95d7,
      de8573267315e72d, 3e492bf95059425d, 7a89632ce8789d96]
metrics:
  events: {values: [2000], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [399334895253], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325665916514], better: lower, tolerance: 1%, gate: false}
  delay: {values: [73668978739], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [73668978739], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [428], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [50], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [22691923651], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [50], better: lower, tolerance: 1%, gate: true}
  busy: {values: [8249139139021], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1205239216904], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242394095175], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [637], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [391779], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [202], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [202], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [244096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [194590], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [22], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [18], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [202], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [202], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [27], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [120], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [315200], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [313055223911], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [67754241558], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [270532608], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [207256663707], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [997982553197], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
