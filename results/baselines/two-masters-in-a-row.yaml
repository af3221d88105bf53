# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: two-masters-in-a-row
scenario: 0f3834070cad66e368fef90c033d7d05
scenario-file: '../../scenarios/two-masters-in-a-row.yaml'
not-simulated: []
recoup: '0.9.0'
model: 13
source-digest: '43095517921141fe'
reasons:
  - {recoup: '0.1.0', why: 'The first baselines.'}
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
  - {recoup: '0.3.0', why: 'Model 5; the results are unchanged.'}
  - {recoup: '0.3.0', why: 'Model 6: rejected jobs fail, and a limit on slots is simulated.'}
  - {recoup: '0.3.0', why: 'The connect timeout, TCP retries and TaskManagers per node are now settings.'}
  - {recoup: '0.4.0', why: 'Model 7: readers fail at once, and requests include lease renewals.'}
  - {recoup: '0.5.0', why: 'Model 8: timed storage faults.'}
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
    events: 1240
    fingerprint: f540514b4962a494704b03c8c4b9240f
    layers:
      F1: 8728d615fbaa1712305ec3f2d471dc30
      F2: ee3333a66838b071743c6d188ccad942
      F3: bedd23c13f9aea9d9b9c4252dd262934
      F4: b22fbc42fb39da2275358137e65c98eb
      F5: ed01afccdc7cc1920f2287283ac2589f
      F6: 9b3ca36082a226d36e8c87ead606aa64
    spacing: 64
    points: [
      05ff95e14cd5939a, 0452bb504cd5939a, b92259b54cd5939a, e8d1bd544cd5939a,
      712678954cd5939a, b9f21dc84cd5939a, dd213a004cd5939a, af468e054cd5939a,
      cc6f154f79011651, 24dc21ec88cf91fa, 9832b27788cf91fa, e17f675d88cf91fa,
      2c875a05a71be44a, e3940e2c6d186e2c, 986cdbfba8def6d7, 6e8cd6b5a8def6d7,
      73c5c7d1b650e48a, a6162a9cacd68e5d, d4c809144d875b70]
metrics:
  events: {values: [1240], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [177891628404], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [59035489622], better: lower, tolerance: 1%, gate: false}
  delay: {values: [118856138782], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [118856138782], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [170], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [6], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [2], better: lower, tolerance: 1%, gate: false}
  outage: {values: [80028300617], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [6], better: lower, tolerance: 1%, gate: true}
  busy: {values: [2550075244918], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1809429746839], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [740645498079], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [136347710264], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [354], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [658952], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [28], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [7], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [320000], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [333258], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [28], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [28], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [6], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [54], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [97854910202], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [2334244686], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [701287627], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [638448696320], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [102196801759], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
