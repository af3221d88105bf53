# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../in-process.yaml
name: holder-dies-restarts
about: The same with a restart strategy
config:
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1
  restart-strategy.fixed-delay.delay: 1 s
cluster: {slots: 2}
job:
  stages:
    - {name: scan, parallelism: 4, duration: 1 s, output: 64 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    # For one reader, pointwise only keeps it on worker 0, away from the worker that dies.
    - {name: join, parallelism: 1, duration: 8 s, reading: 8 s,
       notices-loss-late: true, inputs: [{from: scan, exchange: pointwise}]}
faults:
  - {at: 5 s, terminate: worker, target: 1}
