# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: compaction
scenario: 1cbc3c917fd134d11eac1a7859afb247
scenario-file: '../../scenarios/library/compaction.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2589
    fingerprint: 0576341cc09a83c0419befb7187a433f
    layers:
      F1: 0f38f274eb65eb3fdc577d051116fc55
      F2: e74904adb53db4b2e814d739a3259f48
      F3: c1f0c2af85a986c5aeda3b281d6c97cf
      F4: fbb863045376931d2722d1e23c8d9c39
      F5: 885c45dbd17868ba13cfb95c7585598e
      F6: c4a69ea55f9292d4516dc992005146a7
    spacing: 128
    points: [
      833f6cc2238bab54, 3f00ae8c9bab51e1, 70683117a5c8cdaf, 0fbf348f1f46c911,
      91d4d3be8177668a, 2ac53a0f24ca7f72, e2eb9819db36b2b4, 5635bea748e7a086,
      f2549ada1f995ecb, a34358bdfec1701c, 50ac0ab4298788d9, fbc852a6837698c3,
      cdbdd209dfbb067a, 04daaa0dae768a24, 73094593a1a34275, 36039beb75e0253f,
      67ba3e2357789b7c, ac576fae3188c626, 0f9c66aec38a7d38, c54466ea3061f187]
metrics:
  events: {values: [2589], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [215278917585], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [215278917585], better: lower, tolerance: 1%, gate: false}
  delay: {values: [0], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [0], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [801], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [801], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [4005000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [4005000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [925], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [3070160], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [53], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [53], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [17], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1048576], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [53], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [53], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [8], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [80], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [215270500000], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [8417585], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
