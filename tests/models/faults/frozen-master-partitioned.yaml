# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: frozen-master-partitioned
about: A frozen JobManager whose flush is overdue is cut off from the cluster.
profile: hardened
preset: standalone-zookeeper
storage: hdfs
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - {name: scan, parallelism: 3, duration: 7 s}
cluster: {workers: 1, slots: 1}
faults:
  - {when: {stage: scan, finished: 60%}, freeze: master, for: 15 s}
  - {at: 25 s, partition: master}
