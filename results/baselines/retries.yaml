# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: retries
scenario: d78374cc00885df015af9ea430a0ecd4
scenario-file: '../../scenarios/library/retries.yaml'
not-simulated: []
recoup: '0.6.0'
model: 9
source-digest: '833a1c282683621e'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2005
    fingerprint: df741c47de1622046e2c610ff1a5f6af
    layers:
      F1: fb04a51041b246322a6f63ee467c1573
      F2: b7c6a48f9bf498707fa877c62b134210
      F3: 47606c205c1dc79e75dd1ab9fb6ac9d6
      F4: 5a507fe9d698a5ed5c5d1fdcb85190ae
      F5: 088808041753c6c0a7f4e5c24d6ab1d7
      F6: ab075e57defd92762c3b11b8028e8f39
    spacing: 64
    points: [
      5faf79ca888e7a3b, ca3089a59d2aedcf, c1dd250dc7b5ae8b, 376e4cf0e2c6a525,
      47ff94dd30db68eb, bf47d2feb1f080db, 60ba6c80fae7eead, fe84e80b06b4769f,
      b2c83087dc15e214, 57d289ee9fc666b7, 7bfd4767865f612f, 4049140b4b74b628,
      43cf600e75b8c824, df23d07dae67db70, 9ab100ca40356279, 76f2cb14fa27577b,
      c6105f2c51cd43be, 606b194569af3df7, 45edf8a43c3bb985, 16e14254b05c20ce,
      5f199c8520bafec8, 357097b978c9d645, 752c7e949fdbef7d, b1deae4e5d9c43e3,
      e665c79dcbbbe6bd, 2685e61206d63a86, 2dbac8ac512df96c, 10af0c7f3b37f88e,
      215c3633eec64e99, a761501943debd80, 3abb49440ddabe4a]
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
