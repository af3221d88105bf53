# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: partitioned-master-removes-log
about: A partitioned JobManager fails to read the event log and removes it.
profile: flink-1.20
preset: standalone-zookeeper
storage: hdfs
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - {name: scan, parallelism: 2, duration: 5 s}
    - {name: sum, parallelism: 1, duration: 2 min, inputs: [{from: scan}]}
cluster: {workers: 1, slots: 2}
faults:
  - {at: 30 s, kill: master}
  - {on: store.read, nth: 1, moment: after, partition: master, for: 1 min}
  - {on: store.read, nth: 2, fail: EIO, count: 2}
expect:
  findings: [S1, S5]
  allow: [known-issues]
