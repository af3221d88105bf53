# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: holder
about: A worker dies that only holds what a running stage has read
profile: flink-1.20
preset: standalone-zookeeper
storage: hdfs
config: {execution.batch.job-recovery.enabled: true}
cluster: {workers: 6, slots: 1}
job:
  stages:
    - {name: load, parallelism: 6, duration: 20 s, output: 32 mb, source: {connector: filesystem}}
    - {name: build, parallelism: 3, duration: 4 min, reading: 30 s, inputs: [{from: load}]}
faults:
  - {at: 2 min, kill: worker, target: 1}
