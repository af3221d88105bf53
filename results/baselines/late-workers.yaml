# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: late-workers
scenario: 820d633f9a6579adbd37ce90cea13bde
scenario-file: '../../scenarios/library/late-workers.yaml'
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
    events: 13879
    fingerprint: 8a56de493ea216802a964428db0677aa
    layers:
      F1: 1a1e5bbfab7a1b51e2767d17bd5ce76c
      F2: be7a415fbe27870e204561e85cab6202
      F3: 6e7a7d5960cc81360a3dda39d852ab82
      F4: b4fcb3907560b9525b07c32bf38d4eae
      F5: f8ee529880c267e16af35595e7c9fbec
      F6: 13d6bc7509a0807688c4a156774c76ac
    spacing: 512
    points: [
      cd8b839f91137328, 91a8b16e5d62f3b2, 7694924f683ea4f7, 64fca37fbfa925ea,
      fc3eb716d2f67869, dec42f27bed50e6c, 2e21f9f4ff0e51be, f276f51cc11a5a6e,
      a75184baae562052, 509da76d0a103d39, 022e07b9759bda8e, 47b58989339ad866,
      b1e3695b86f0f313, 9e714f797c40f460, 63b1e01826e4ce38, 5cdb17d8ec8da42c,
      f1fecbd37d37f105, 838c1bf8f3d5359a, f8de5e690fbb9760, a7552b0beb50be90,
      43b9e13b15941b58, 13513459b50da9be, a511a28f444bd7cc, 3abe17c79bf33ec9,
      754fd0676e8fe946, f7485eb444a7e485, 854ceab81b337f57]
metrics:
  events: {values: [13879], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [1296329527321], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [999440735879], better: lower, tolerance: 1%, gate: false}
  delay: {values: [296888791442], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [296888791442], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [2200], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3268], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [509], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [128187658322], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [718], better: lower, tolerance: 1%, gate: true}
  busy: {values: [296281558490333], better: lower, tolerance: 1%, gate: false}
  useful: {values: [264400560390154], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [31880998100179], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [10363554197178], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [7581], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1942029], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [645], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [645], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [35], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [848967], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [7], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [645], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [645], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [717], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1168133451414], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [100010484733], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [20971520], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [7437673275081], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [24323324825098], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [120000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
