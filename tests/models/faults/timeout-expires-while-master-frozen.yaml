# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: timeout-expires-while-master-frozen
about: A frozen JobManager handles the heartbeat timeout of a TaskManager that has already thawed.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  heartbeat.timeout: 20 s
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
job: {stages: [{name: work, parallelism: 1, duration: 100 s}]}
cluster: {workers: 1, slots: 1}
faults:
  - {at: 31 s, freeze: worker, for: 12 s}
  - {at: 40 s, freeze: master, for: 4 s}
