version: 2
baseline: input-format-source
scenario: 7c92a2e1ca1ed1eb01e56331724f252b
recoup: '0.2.0'
model: 3
reasons:
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
runs:
  - seed: 1
    state: FINISHED
    events: 108
    fingerprint: f0988bb5eb1ea955103a84bc52a3b63d
    layers:
      F1: 68d794c6b3308e0f42f9dd52b8d47ac3
      F2: 9471778bba47fad5ef47d6caa1459a95
      F3: bc37dc7b8e9941c4dbf1c768d2b15afd
      F4: b62904792d0e3724b8aac4d47aff0f67
      F5: 3dcc0570bcca101ec2a618df64a6aef1
      F6: c43b43c77a780d0dcbcb8a777cd3d0c1
    spacing: 16
    points: [
      fa3b623b74bdd454, 9ad98213c0f2d1be, 1067b4d24f456fcf, 5f9a21374f456fcf,
      3d8d76ec7a42d813, f6dc8652c75e5b4c]
metrics:
  events: {values: [108], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [1159263744901], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [658779148806], better: lower, tolerance: 1%, gate: false}
  delay: {values: [500484596095], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [500484596095], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [12], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [18], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [2], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [39342115135], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [6786989845217], better: lower, tolerance: 1%, gate: false}
  useful: {values: [4021634959457], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [2765354885760], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [202315855117], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [14], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [41039], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [10], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [10], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [4], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [8339], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [10], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [10], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [19], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [1119918706562], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [15326905], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [2765354885760], better: lower, tolerance: 1%, gate: false}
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
