# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: consumed-partition-reported-late
about: A partition that returns is kept until a recovery point covers its consumer.
config: {
  execution.batch.job-recovery.enabled: true,
  jobmanager.partition.release-during-job-execution: false,
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s3, duration: 1 s, parallelism: 2},
  {name: s4, duration: 1 s, parallelism: 2, inputs: [{from: s3, exchange: pointwise}]}]}
faults: [
  {when: {stage: s4, finished: 50%}, freeze: worker, for: 50 s}]
stop-at: 2 d
