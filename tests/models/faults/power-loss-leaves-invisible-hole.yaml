# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-leaves-invisible-hole
about: A power loss cuts a file between two records, so a replay that stops at holes reads on.
profile: flink-1.20
preset: kubernetes
ha: {detect: 1 min}
cluster: {workers: 2, slots: 1, restart: 60 s, asked: once}
master: {restart: 5 s, replace: 30 s, start: 8 s}
storage: {profile: posix, mkdir: 0 s, list: 0 s, create: 0 s, append: 0 s, flush: 0 s, sync: 0 s, close: 0 s, read: 0 s, remove: 0 s}
config:
  recoup.snapshot.on-failure: skip
  recoup.replay.holes: prefix
  recoup.recovery.log-resets: true
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  job-event.store.write-buffer.size: 4 kb
  jobmanager.partition.release-during-job-execution: false
  heartbeat.timeout: 5 s
  heartbeat.interval: 1 s
  taskmanager.slot.timeout: 1 ms
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 1 mb
job:
  stages:
    - {name: s0, duration: 1 s, output: 20 mb, parallelism: 8, source: {batch-snapshot: true, splits: 1, assignment: pull}, coordinator: {state: 100 kb}, reading: 1 s}
    - {name: s1, duration: 1 s, output: 20 mb, parallelism: 8, inputs: [{from: s0, exchange: all-to-all}], coordinator: {batch-snapshot: false, state: 1 kb}, rerun: fresh}
    - {name: s2, duration: 1 s, output: 1 mb, parallelism: 13, inputs: [{from: s0, exchange: pointwise}, {from: s1, exchange: all-to-all}]}
faults: [
  {at: 65%, power-loss: master, workers: 1},
  {at: 100.0 s, power-loss: master, workers: 1}]
seed: 268768
stop-at: 2 d
