# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: snapshot-of-reset-subtask
scenario: 0b9211e2655f8689ad288445a0bbf936
scenario-file: '../../scenarios/library/snapshot-of-reset-subtask.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 603
    fingerprint: 246f798c70f3f0322d883e440c62ce05
    layers:
      F1: 0296646e3c20f22a8cd0251d8b64f5fc
      F2: 03482ad6c09f591a64f40913060f8d42
      F3: ce6c510482d010d6c5ad349898573d83
      F4: 60dab3ff30f90bd6b9e404cbd4ad57ae
      F5: b5a329b84e398c19c6af2a2676e09e06
      F6: 68366bd49642ba670699a7edff2be52c
    spacing: 32
    points: [
      ae484b589feced29, c33728c3adc7f402, 5a66bd43d75cc013, f06e883d97971a91,
      2a4d9bb413e94f7d, 494877dc2de6bbb2, edfaf18d1dfcf644, 2730ea2479f2161b,
      3b1abad936826a53, d7bb196d202429c6, cbe47bb3cefa5f0b, 1fc47952de992a67,
      16e7524a35d8fd46, 3d71c04af5e9cfac, ec28cd254d35da53, 97ec3ab74bda9ae9,
      3cdfe09984ca9ddf, 79d071aabf5af81e]
metrics:
  events: {values: [603], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [734050394459], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [635509417585], better: lower, tolerance: 1%, gate: false}
  delay: {values: [98540976874], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [98540976874], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [102], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [118], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [11], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18549394459], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [10], better: lower, tolerance: 1%, gate: true}
  busy: {values: [1797592039424], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1635000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [162592039424], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [23436696865], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [141], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [153667], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [66], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [66], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [10], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [100000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [44957], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [66], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [66], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [102], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [715493500354], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [31464321], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [4491082415], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [23100957009], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [100000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [35000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
