version: 8
baseline: tiny
reasons:
  - {why: 'The first one.', bad-runs: 0%, lost-work: 0.002874 slot-h, delay: 0.121 min, written: 42.08 KiB, requests: 28, seeds: 1, model: 19, recoup: '0.16.0'}
scenario: a40d8e1d6850766d27c9c5c228b18b89
scenario-file: '../tiny.yaml'
not-simulated: []
recoup: '0.16.0'
model: 19
source-digest: '9453b97eaa892215'
runs:
  - seed: 1
    state: FINISHED
    events: 86
    fingerprint: 55628cb5fb15f58822706a6dc6bd1c2f
    layers:
      F1: fcfcc7c1b5aae41ecde66f8cd9806473
      F2: 4ed2174d5f9aa2f00923f68db25e010d
      F3: 7ee40150c614fb10d5df1107266a706f
      F4: cc3ecad3006447d897b1befd47f6fce9
      F5: f118616a71e86a63d083017b5d257cdc
      F6: b1186c387bd726017946e88762034c3e
    spacing: 16
    points: [
      61cd9f175a8a77fb, 63d8d29b5f4ae059, a2b87e3e234e3e9b, 88151e672e505b21,
      9e6e33d71763bb79]
metrics:
  events: {values: [86], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [14934606974], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [7676662965], better: lower, tolerance: 1%, gate: false}
  delay: {values: [7257944009], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [7257944009], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [8], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [15], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [5], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [2000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [5], better: lower, tolerance: 1%, gate: true}
  busy: {values: [24460139148], better: lower, tolerance: 1%, gate: false}
  useful: {values: [14114138817], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [10346000331], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [1296145480], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [14], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [43087], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [10], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [10], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [2], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [20128], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [10], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [10], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [28], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [12934606974], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [0], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [25231360], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [25231360], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [1777761637], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [8568238694], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
