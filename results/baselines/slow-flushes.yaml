# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-flushes
scenario: deb614a9391c74d5762305e7e365be89
scenario-file: '../../scenarios/library/slow-flushes.yaml'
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
    events: 1761
    fingerprint: b76d1dd1b91a0209725abc50a1fcd667
    layers:
      F1: 4ef351fa95f6cb837c13a37b93fa5f16
      F2: 712c132a496218b411a6e3ef60ad16c1
      F3: 00151a04358a08e9db178b501ecffae1
      F4: 28d969761bc0890b7dcf3e972e96130f
      F5: c70f4e8865fc67655ecdbf81fc91d7a9
      F6: c8f4459920428cb1af793326b00cc688
    spacing: 64
    points: [
      33e74cac8c870b9b, 99dba2cd3c0231a0, a130ead3ad923b17, 2e893a40e3c588f1,
      8ddcef0329eeea86, 07588f5a90dee09a, 5e55e8ac334781c0, 1853680e5db5230b,
      1bc53c3f15b79ca2, 2a6420fec56a3a42, 1f9a45a2f8377132, d686a2048f9494b4,
      9acf34da955ecd25, a111549f32b80c94, 99e7a8a2be9bdd02, 3dcbf7c1db411efd,
      4841b846bda60de9, 6b21351bf2cd6415, f76904b58682eb33, 75e2d55498c0c99b,
      eaadd5ce80d03db8, fa317ccc0bb1e71c, 9a1a986d0b0e78d5, 1f756ea2a4906411,
      9632ff474ef4dd52, ba9788dcfd5c71f9, e286758a504f2115]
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
