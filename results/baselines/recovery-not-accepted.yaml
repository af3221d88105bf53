# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: recovery-not-accepted
scenario: 4459a07193cddb5f70d2c050c3ec5cdd
scenario-file: '../../scenarios/recovery-not-accepted.yaml'
not-simulated: []
recoup: '0.9.0'
model: 13
source-digest: '43095517921141fe'
reasons:
  - {recoup: '0.1.0', why: 'New: a recovery that fails after the log was read and applied.'}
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
  - {recoup: '0.2.0', why: 'Splits are ranges, the JobManager has a heap and CPU time, and HDFS has slow closes.'}
  - {recoup: '0.2.0', why: 'After a failed recovery, the master asks the workers again and releases their partitions.'}
  - {recoup: '0.3.0', why: 'Model 5; the results are unchanged.'}
  - {recoup: '0.3.0', why: 'Model 6: rejected jobs fail, and a limit on slots is simulated.'}
  - {recoup: '0.3.0', why: 'The connect timeout, TCP retries and TaskManagers per node are now settings.'}
  - {recoup: '0.4.0', why: 'Model 7: readers fail at once, and requests include lease renewals.'}
  - {recoup: '0.5.0', why: 'Model 8: timed storage faults.'}
  - {recoup: '0.5.0', why: 'Model 8: timed storage faults.'}
  - {recoup: '0.6.0', why: 'Model 9 simulates REPORT-RACE and NEXT-RECOVERY.'}
  - {recoup: '0.6.0', why: 'Baselines of version 6.'}
  - {recoup: '0.6.0', why: 'A recovery point repeats the snapshots that no earlier one has completed.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
  - {recoup: '0.8.0', why: 'Model 11: late vertices on Flink 2.x, and more causes of wrong output.'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.8.0', why: 'Model 12: librecoup repairs missed recovery points'}
  - {recoup: '0.9.0', why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2199
    fingerprint: ffb22da8d3c82ca436849d042d358516
    layers:
      F1: ff63ffd716a8ec889f3871677c5d0df0
      F2: 83d58190aba44674fdbe56a397cf821e
      F3: e8c4ada6c64ff900b55553819e51e1c1
      F4: ffc7e31cd33062204ac6580f410050a4
      F5: c11b9db23658510b92c839b176103e7f
      F6: 0af2850654c6f7bb43bc57da4e7f3113
    spacing: 128
    points: [
      0452bb504cd5939a, e8d1bd544cd5939a, b9f21dc84cd5939a, af468e054cd5939a,
      24dc21ec88cf91fa, e17f675d88cf91fa, 3b8e32c7badf1daf, af61db91e6868f35,
      7202866f062da784, bcd6aed82cf30d49, 107dd5432cf30d49, d43f22d82cf30d49,
      cb2476132cf30d49, ce91758b2cf30d49, ac91ec182cf30d49, 8bdb2e2e2cf30d49,
      33e9f23b2cf30d49]
metrics:
  events: {values: [2199], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [445520842925], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59035489622], better: lower, tolerance: 1%, gate: false}
  delay: {values: [386485353303], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [386485353303], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [248], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [100], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [340371903278], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [100], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3519559281108], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1710129534269], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [59300212570], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [302], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [164323], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [10], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [800000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [164323], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [49], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [5], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [9], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [147], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [26937079306], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [379254052185], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [617401548], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [378527414380], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [1331602119889], better: lower, tolerance: 1%, gate: false}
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
