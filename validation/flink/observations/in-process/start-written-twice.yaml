# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../in-process.yaml
name: start-written-twice
about: The first flush fails, so that the log has the start of each stage twice
flink-release: 1.20.6
config:
  cluster.registration.initial-timeout: 10 s
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 s
  job-event.store.write-buffer.flush-interval: 50 ms
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
  restart-strategy.fixed-delay.delay: 100 ms
job:
  stages:
    - {name: scan, parallelism: 2, duration: 4 s, output: 32 kb,
       source: {assignment: fixed, splits: 2, batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 1 s, inputs: [{from: scan}]}
faults:
  - {on: store.flush, nth: 1, fail: EIO}
  - {at: 2 s, kill: master}
