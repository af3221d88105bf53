# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: kill-worker-of-three
about: One of three workers dies for good while the others have read what it holds
config:
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100
  restart-strategy.fixed-delay.delay: 1 s
cluster: {workers: 3, slots: 2}
master: {standby: false}
job:
  stages:
    - {name: src, parallelism: 6, duration: 3 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 6, duration: 10 s, reading: 10 s,
       notices-loss-late: true, output: 256 kb, inputs: [
       {from: src}]}
    - {name: last, parallelism: 3, duration: 3 s, inputs: [{from: mid}]}
faults:
  - {at: 8 s, kill: worker, target: 2}
