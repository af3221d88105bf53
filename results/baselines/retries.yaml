# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: retries
scenario: 8c249896aef19c2b5b19a252afd17093
scenario-file: '../../scenarios/library/retries.yaml'
not-simulated: []
recoup: '0.7.0'
model: 10
source-digest: '000b6962047eac01'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Storage faults pass through the client of HDFS and S3.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2005
    fingerprint: 314e30332fc9a39978ab442b144a4449
    layers:
      F1: fb04a51041b246322a6f63ee467c1573
      F2: b7c6a48f9bf498707fa877c62b134210
      F3: 3958f5e83c9c26fbc3b7cc9a046087b6
      F4: 5a507fe9d698a5ed5c5d1fdcb85190ae
      F5: f1d6edbd806348b7f9f0a76544a4e358
      F6: ab075e57defd92762c3b11b8028e8f39
    spacing: 64
    points: [
      5faf79ca888e7a3b, ca3089a59d2aedcf, c1dd250dc7b5ae8b, 376e4cf0e2c6a525,
      47ff94dd30db68eb, bf47d2feb1f080db, 60ba6c80fae7eead, fe84e80b06b4769f,
      b2c83087dc15e214, 57d289ee9fc666b7, 7bfd4767865f612f, 4049140b4b74b628,
      43cf600ec431ec43, df23d07db2a431ff, 9ab100caf0d43351, 76f2cb148d53f0f9,
      c6105f2c120df4df, 606b1945b53e04c0, 45edf8a418874bcc, 16e1425439d32784,
      5f199c85e01d3450, 357097b993fca1cc, 752c7e94df85e69c, b1deae4e6dd48c0e,
      e665c79d88c8922c, 2685e612df10395c, 2dbac8acfa405c9c, 10af0c7fd69d81b4,
      215c36333c02cd8e, a7615019c4b6d340, 3abb49447ec088e7]
metrics:
  events: {values: [2005], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [399486764893], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325665916514], better: lower, tolerance: 1%, gate: false}
  delay: {values: [73820848379], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [73820848379], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [428], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [50], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [22843793291], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [50], better: lower, tolerance: 1%, gate: true}
  busy: {values: [8249139139021], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1205239216904], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242394095175], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [636], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [511194], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [203], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [203], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [10], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [364096], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [314085], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [25], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [15], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [16], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [203], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [203], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [14], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [30], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [108], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [292800], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [313148758717], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [67812576392], better: lower, tolerance: 1%, gate: true}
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
