# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: bug-master-wakes
scenario: 3d651704bcbdfd23655ef424884a3bd0
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.2.0', why: 'The first baseline.'}
runs:
  - seed: 1
    state: FINISHED
    events: 58
    fingerprint: ea6eb80fbaca05324aa4d2e197192fc7
    layers:
      F1: 8491f924f9530255b72ee7182dc91b32
      F2: 2b4c313747ad44cb5592e3ab5b1a57b4
      F3: 0b7f0fe881b583d65e001048a117a17b
      F4: d2785ca7541bdf1745768f1d9a674e77
      F5: def7853381827a6dc22909a1da1ffa4f
      F6: e43791776c2e490ffa60fbfd1a7de5ee
    spacing: 16
    points: [
      c5454eb74dcb11ad, 943eb7133c60f114, 27956c6f4af82b8c]
metrics:
  events: {values: [58], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [231051500000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [130501000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [100550500000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [100550500000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [6], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [1], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39340711434], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [187708788566], better: lower, tolerance: 1%, gate: false}
  useful: {values: [130000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [57708788566], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [38109523415], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [12608], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [4926], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [23], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [191710788566], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [11000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25185096], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25185096], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [2888], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [22700000000], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [20509288566], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [4499500000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [10000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
