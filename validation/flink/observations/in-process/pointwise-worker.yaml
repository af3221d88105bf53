# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../in-process.yaml
name: pointwise-worker
about: A worker goes that runs half of a stage and holds the pointwise inputs of that half
config:
  restart-strategy.type: failure-rate
  restart-strategy.failure-rate.max-failures-per-interval: 20
  restart-strategy.failure-rate.delay: 1 s
cluster: {workers: 2, slots: 4}
job:
  stages:
    - {name: scan, parallelism: 8, duration: 1 s, output: 32 kb, source: {assignment: fixed,
       splits: 8, batch-snapshot: true}}
    - {name: map, parallelism: 8, duration: 3 s, reading: 3 s,
       notices-loss-late: true, output: 32 kb,
       inputs: [{from: scan, exchange: pointwise}]}
    - {name: sum, parallelism: 4, duration: 1 s, inputs: [{from: map}]}
faults:
  - {at: 3 s, terminate: worker, target: 1}
