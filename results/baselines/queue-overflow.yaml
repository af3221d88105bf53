# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: queue-overflow
scenario: 9427e5fd97314137c6f09d04507650f6
scenario-file: '../../scenarios/library/queue-overflow.yaml'
not-simulated: []
recoup: '0.7.0'
model: 10
source-digest: '000b6962047eac01'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1477
    fingerprint: cbde0fdc779d490b5c874d2eba021c8d
    layers:
      F1: 06d403f732413dee4760f33ab9a15b37
      F2: 57014a23860fe712d4f4c286b006d042
      F3: 9523ad44f4e90e1fe1c3b10356aace10
      F4: 093783ac29569c047334074afa058d6e
      F5: ff0f2548e2137912eb67358a5227715c
      F6: 88f35ea37605d532290e8cac5a5e138f
    spacing: 64
    points: [
      39e9e37757099f0c, cd39d4c5e5e7ab20, 7cc6a418e3e34934, 9ccd7cc2e3e34934,
      3898de9ee3e34934, 7dfc23a2e3e34934, 4e3c6db1e3e34934, 136fe670e3e34934,
      522a5994e3e34934, 7ea4d87de3e34934, f2dbbf95e3e34934, 10c5314ae3e34934,
      8dc8ec4ec1ee57b0, 91baccf9104143fb, 4defddd0d7c52e9b, c28ebfa7b3090414,
      82b24a8b23b81422, 24b8bf0b1894a517, c76ae5dd43f5355f, 6791fe3939d0a594,
      95f85a25b95fc225, 7d0fd013938f36ec, bb4302cfd4416a37]
metrics:
  events: {values: [1477], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357299644824], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31763024688], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31763024688], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [381], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [3], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18585353882], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [3], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7326734613201], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [282834691084], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242659215665], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [432], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3491921], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [91], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [91], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [38], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1574336], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [2736020], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [91], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [91], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [116], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [188352368175], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [150421846865], better: lower, tolerance: 1%, gate: true}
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
  lost-work.not-recorded: {values: [75578027377], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
