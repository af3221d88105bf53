# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../in-process.yaml
name: finished-consumer
about: A recovered source restarts as a whole, although one of its consumers has finished
flink-release: 1.20.6
config:
  cluster.registration.initial-timeout: 10 s
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 s
  job-event.store.write-buffer.flush-interval: 50 ms
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
  restart-strategy.fixed-delay.delay: 100 ms
cluster: {workers: 3, slots: 1}
job:
  stages:
    - {name: scan, parallelism: 2, duration: 1 s, output: 32 kb,
       source: {assignment: fixed, splits: 2, batch-snapshot: false}}
    - {name: map, parallelism: 2, duration: {trace: ../durations/uneven.csv, column: duration,
       unit: ms}, inputs: [{from: scan, exchange: pointwise}]}
faults:
  - {at: 4 s, kill: master}
  - {at: 7 s, terminate: worker, target: 1}
