# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../in-process.yaml
name: exponential-restarts
about: A worker goes with its readers and half of their inputs; two failures are allowed, merged in time
config:
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 2
  restart-strategy.exponential-delay.initial-backoff: 1 s
cluster: {workers: 2, slots: 4}
job:
  stages:
    - {name: scan, parallelism: 8, duration: 1 s, output: 32 kb, source: {assignment: fixed,
       splits: 8, batch-snapshot: true}}
    - {name: join, parallelism: 8, duration: 4 s, reading: 4 s,
       notices-loss-late: true, output: 32 kb, inputs: [{from: scan}]}
    - {name: last, parallelism: 2, duration: 1 s, inputs: [{from: join}]}
faults:
  - {at: 3 s, terminate: worker, target: 0}
