# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: losses
about: Short source subtasks, each of which requests a split, while TaskManagers are lost.
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///flink/ha
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100000
  execution.batch.job-recovery.snapshot.min-pause: 500 ms  # from `recoup advise`
storage: posix  # one host
cluster: {workers: 3, slots: 3}
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: scan, parallelism: 3000, duration: {uniform: {from: 300 ms, to: 1200 ms}},
       source: {splits: 3000, split-state: 200 b, assignment: fixed, batch-snapshot: true}}
