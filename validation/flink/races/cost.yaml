# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: cost
about: A job that does little but deploy subtasks and request splits.
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///flink/ha
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100000
  taskmanager.memory.segment-size: 4 kb
storage: posix  # one host
cluster: {workers: 4, slots: 4}
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: scan, parallelism: 2000, duration: 2 ms, output: 1 kb,
       source: {splits: 4000, split-state: 200 b, assignment: pull, batch-snapshot: true}}
    - {name: total, parallelism: 4, duration: 1 ms, inputs: [{from: scan}]}
