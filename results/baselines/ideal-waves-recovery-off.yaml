# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: ideal-waves-recovery-off
scenario: 73d0d9df7afb529c75fe014f90336b2a
scenario-file: '../../scenarios/ideal/waves-recovery-off.yaml'
not-simulated: []
recoup: '0.9.0'
model: 13
source-digest: '43095517921141fe'
reasons:
  - {recoup: '0.1.0', why: 'The first baselines.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.2.0', why: 'Recovery as seen on Flink 1.20.5: lost inputs are missed when they are read, workers may be asked twice, new masters start in 0.5 to 2 s'}
  - {recoup: '0.2.0', why: 'Under flink-1.20 the records of the event log are as long as those that Flink 1.20.5 wrote'}
  - {recoup: '0.2.0', why: 'Scenarios have job.stages[].records, which is 0 here.'}
  - {recoup: '0.2.0', why: 'Failures that come together restart together; readers notice late that a worker died'}
  - {recoup: '0.2.0', why: 'tolerate-suspended-connections is a key that counts; no event has moved'}
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
  - {recoup: '0.2.0', why: 'Model 4; the results are unchanged.'}
  - {recoup: '0.2.0', why: 'Splits are ranges, the JobManager has a heap and CPU time, and HDFS has slow closes.'}
  - {recoup: '0.3.0', why: 'Model 5; the results are unchanged.'}
  - {recoup: '0.3.0', why: 'Model 6: rejected jobs fail, and a limit on slots is simulated.'}
  - {recoup: '0.3.0', why: 'The connect timeout, TCP retries and TaskManagers per node are now settings.'}
  - {recoup: '0.4.0', why: 'Model 7: readers fail at once, and requests include lease renewals.'}
  - {recoup: '0.5.0', why: 'Model 8: timed storage faults.'}
  - {recoup: '0.6.0', why: 'Model 9 simulates REPORT-RACE and NEXT-RECOVERY.'}
  - {recoup: '0.6.0', why: 'Baselines of version 6.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.9.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 125
    fingerprint: b341d4126a6b8387ac3e4e54fe77966a
    layers:
      F1: 6a91a72213f3f76c471b2ae4cc238ad1
      F2: e0df3d7ff56eb08dcf16bc006750fb5c
      F3: 99aa06d3014798d86001c324468d497f
      F4: c7a34492e0c8d2bc0137c64bdcc9927d
      F5: 2c0a8a99dc147d5445c3b49d035665b2
      F6: 6c2cd2a2c99e745d1c2193d2fd06cc51
    spacing: 16
    points: [
      bcc6e516a4faafd0, 518241eca4faafd0, f0c388cab4b1d0dc, 40433c74b4b1d0dc,
      41003badb4b1d0dc, 56ab34a4b4b1d0dc, 65d578e7b4b1d0dc]
metrics:
  events: {values: [125], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [105000000000], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [60000000000], better: lower, tolerance: 1%, gate: false}
  delay: {values: [45000000000], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [45000000000], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [24], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [40], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [12], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [10000000000], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [12], better: lower, tolerance: 1%, gate: true}
  busy: {values: [380000000000], better: lower, tolerance: 1%, gate: false}
  useful: {values: [240000000000], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [140000000000], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [0], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [0], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [95000000000], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [4194304], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [20000000000], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [120000000000], better: lower, tolerance: 1%, gate: false}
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
