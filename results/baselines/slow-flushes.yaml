# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-flushes
scenario: deb614a9391c74d5762305e7e365be89
scenario-file: '../../scenarios/library/slow-flushes.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1761
    fingerprint: 91df1ed74a71a2261bfd5d56f58370ce
    layers:
      F1: 5d6f106974bf299007bcfac23d5f1b89
      F2: 712c132a496218b411a6e3ef60ad16c1
      F3: 00151a04358a08e9db178b501ecffae1
      F4: 28d969761bc0890b7dcf3e972e96130f
      F5: c70f4e8865fc67655ecdbf81fc91d7a9
      F6: c8f4459920428cb1af793326b00cc688
    spacing: 64
    points: [
      56d713718c870b9b, 99328ddb3c0231a0, 2a7a66f1ad923b17, f8dbb16be3c588f1,
      c8a7c03429eeea86, 672cdcb390dee09a, 19bdd2cd334781c0, 9068c6e45db5230b,
      b210d04815b79ca2, ff270d36c56a3a42, f245eafbf8377132, 7c8ae3f98f9494b4,
      8b53c4db955ecd25, 92cf224532b80c94, 49ca9687be9bdd02, 98b059b2db411efd,
      53f36275bda60de9, eaa8b221f2cd6415, 6859d5678682eb33, db8f047f98c0c99b,
      67325f2980d03db8, e4374b7c0bb1e71c, b369f0bb0b0e78d5, f229685ea4906411,
      5f849d064ef4dd52, c8bcc710fd5c71f9, 2d200f12504f2115]
metrics:
  events: {values: [1761], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [362023683857], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [36487063721], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [36487063721], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [383], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [20025727172], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7382445092444], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [338545170327], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [242542379050], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [531], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1227461], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [225], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [224], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [32], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [972288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [208214], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [225], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [225], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [253], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [341989539100], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [1508714973], better: lower, tolerance: 1%, gate: true}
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
  lost-work.not-recorded: {values: [131288506620], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
