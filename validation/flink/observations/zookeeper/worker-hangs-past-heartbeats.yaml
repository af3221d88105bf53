# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: worker-hangs-past-heartbeats
about: A worker hangs for longer than its heartbeats may stay away, and comes back
config:
  heartbeat.timeout: 8 s
  heartbeat.interval: 2 s
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 60
  restart-strategy.fixed-delay.delay: 1 s
cluster: {workers: 3, slots: 2}
master: {standby: false}
job:
  stages:
    - {name: src, parallelism: 6, duration: 3 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 6, duration: 12 s, reading: 12 s,
       notices-loss-late: true, output: 256 kb,
       inputs: [{from: src}]}
    - {name: last, parallelism: 3, duration: 3 s, inputs: [{from: mid}]}
faults:
  - {at: 7 s, freeze: worker, target: 1, for: 18 s}
