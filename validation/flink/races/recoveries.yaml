# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: recoveries
about: Every recovery needs the partitions of 600 finished producers.
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.previous-worker.recovery.timeout: 10 s
  high-availability.type: zookeeper
  high-availability.storageDir: file:///flink/ha
  high-availability.zookeeper.client.session-timeout: 4 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  restart-strategy.type: exponential-delay
storage: posix  # one host
cluster: {workers: 6, slots: 3}
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: seed, parallelism: 1, duration: 1 ms, output: 1 kb}
    - {name: produce, parallelism: 600, duration: 1 ms, output: 1 kb, inputs: [{from: seed}]}
    - {name: consume, parallelism: 1, duration: 1 h, inputs: [{from: produce}]}
