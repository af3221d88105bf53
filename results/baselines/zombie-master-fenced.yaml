# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: zombie-master-fenced
scenario: 8572d73d90015e0d9ae093902273c065
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.1.0', why: 'New: a deposed master goes on writing (fault partition).'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.1.0', why: 'The log holds what its files rest on twice: 64 bytes a file and its first records more.'}
  - {recoup: '0.2.0', why: 'Recovery as seen on Flink 1.20.5: lost inputs are missed when they are read, workers may be asked twice, new masters start in 0.5 to 2 s'}
  - {recoup: '0.2.0', why: 'Under flink-1.20 the records of the event log are as long as those that Flink 1.20.5 wrote'}
  - {recoup: '0.2.0', why: 'Scenarios have job.stages[].records, which is 0 here.'}
  - {recoup: '0.2.0', why: 'The bytes of a log are hashed block by block'}
  - {recoup: '0.2.0', why: 'Failures that come together restart together; readers notice late that a worker died'}
  - {recoup: '0.2.0', why: 'tolerate-suspended-connections is a key that counts; no event has moved'}
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
  - {recoup: '0.2.0', why: 'Model 4; the results are unchanged.'}
runs:
  - seed: 1
    state: FINISHED
    events: 1945
    fingerprint: 214c17fbcbe1151513cf8892ab260793
    layers:
      F1: 7e74bfa0f0cb24e3f94af48d954c4c76
      F2: 0366782d688c76a56cb48b92d5287fca
      F3: 0e6c9ec8b45cd09123fa790754ed530c
      F4: 61c41c7638f4db43f8175c7194ef1238
      F5: f43ad5064a003cac4d4925577dbc732a
      F6: c20d4f65e483665a92ce26cdd1005fb3
    spacing: 64
    points: [
      8c891cfe4cd5939a, f30860de4cd5939a, 931606e24cd5939a, bdee7ddd4cd5939a,
      e3f5d6334cd5939a, 39688ca74cd5939a, 36aaa3dc4cd5939a, eced10df4cd5939a,
      a3eaef1c4cd5939a, 2b0b12724cd5939a, 72930b0c4cd5939a, 310d95714cd5939a,
      ae7429d44cd5939a, f2128f944cd5939a, e54607654cd5939a, dcdd7480394d11dd,
      f902c84c8546c9c6, 7f99156cea3655a6, 49ca5bb8ea3655a6, 7730cdf1ea3655a6,
      6087427a0be66499, 9e3cde91e8b1198d, 0ddbbf7a48c85ccf, 64b51153b2b0e1b0,
      c6bb0a3cd91556c2, 1a0b97c8162fa720, 89b44429812a3a1b, c1fb51aec6051c53,
      4390703ce6ef2740, 6c727535345afc38]
metrics:
  events: {values: [1945], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [102254726279], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [60487446933], better: lower, tolerance: 1%, gate: false}
  delay: {values: [41767279346], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [41767279346], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [184], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [16325810411], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2509391577307], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1811030447127], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [698361130180], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [257819024342], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [348], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13140956], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [128], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [128], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [200], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [12800000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [331508], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [128], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [128], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [151], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [85920498283], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2334227996], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [698361130180], better: lower, tolerance: 1%, gate: false}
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
