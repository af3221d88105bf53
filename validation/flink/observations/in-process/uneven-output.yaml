# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../in-process.yaml
name: uneven-output
about: The consumers of one output have different parallelisms when the master dies
flink-release: 1.20.6
config:
  cluster.registration.initial-timeout: 10 s
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 s
  job-event.store.write-buffer.flush-interval: 50 ms
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
  restart-strategy.fixed-delay.delay: 100 ms
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 128 kb
  execution.batch.adaptive.auto-parallelism.max-parallelism: 8
job:
  stages:
    - {name: scan, parallelism: 1, duration: 1 s, output: 32 kb, records: 64,
       source: {assignment: fixed, splits: 2, batch-snapshot: true}}
    - {name: other, parallelism: 2, duration: 1 s, output: 256 kb, records: 64,
       source: {assignment: fixed, splits: 2, batch-snapshot: true}}
    - {name: narrow, parallelism: auto, duration: 8 s, inputs: [{from: scan}]}
    - {name: wide, parallelism: auto, duration: 8 s, inputs: [{from: scan}, {from: other}]}
faults:
  - {at: 4 s, kill: master}
