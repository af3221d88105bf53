# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: failing-snapshots
scenario: 0c2d0ea0a64eeadc301743124e9a8a3c
scenario-file: '../../scenarios/library/failing-snapshots.yaml'
not-simulated: []
recoup: '0.10.0'
model: 13
source-digest: 'feed68183811c687'
reasons:
  - {recoup: '0.10.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1903
    fingerprint: 2af282adbbd7943808eabaef356f5c04
    layers:
      F1: 04b13937e1095087cf0454797b63bb66
      F2: d66f0d19c1a6471f0df6747a12e77710
      F3: 80cd4fb3db732c7dd8f8152cabaca186
      F4: 4e0011a7dcd9f8fe8ba59f4370dfaae9
      F5: b61808988193c1d6986fe5f9af2b0bfe
      F6: 8a5e24fb768fb0672d098fd14394aad5
    spacing: 64
    points: [
      30a8286a8c870b9b, 1f9dc07054284830, 8de06f7cc8875f63, d28dd5488bd8541c,
      77cffd8f3529fa5f, f3889c0532e70fd8, be558edcc618f1a6, ad92386b68c6a311,
      e111b84041d46c0a, fc2a16d744336151, 8a29df7e2b959baf, 8dbffaa52ba30b31,
      8bcf7ce07344f953, b724767a53a85a97, 777a3ba393000631, 89b97d1959add26b,
      bfccf2416b0765e5, 906ea049c4bb1015, 8032c8f10c3464a8, 608a02f2dd63be9c,
      c9a0787b7abb12c3, c67bd9936d2db636, 48aad8d83335cd8e, 5ec34ccaa247923a,
      cbf7afc1204df85f, f6b024606c19a3a7, 38c478d8a5fe5835, d85c99cc40798397,
      6495d438765c18d5]
metrics:
  events: {values: [1903], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [357269982273], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [31733362137], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [31733362137], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [383], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18551714540], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7388690606890], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [344790684773], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [234559047531], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [822], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1545284], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [239], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [239], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [29], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [852288], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [312819], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [239], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [239], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [267], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [338709850148], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [34702341], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [273678336], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [226070072170], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [27299086810], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [91421525793], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
