# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: master-frozen-while-waiting
about: The wait for TaskManagers times out while the JobManager is frozen.
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - {name: scan, parallelism: 1, duration: 5 s}
    - {name: sum, parallelism: 1, duration: 2 min, inputs: [{from: scan}]}
cluster: {workers: 1, slots: 1, restart: 10 s}
faults:
  - {at: 20 s, kill: master}
  - {at: 21 s, kill: worker}
  - {at: 80 s, freeze: master, for: 20 s}
