# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-shared-output
about: Two consumers of one output get different parallelisms, so its producer cannot run again.
flink-release: 1.20.6
config:
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
cluster: {workers: 1, slots: 1, restart: 5 s}
job:
  stages:
    - {name: read, parallelism: 1, duration: 10 s}
    - {name: narrow, parallelism: auto, recorded-parallelism: 1, duration: 1 min, inputs: [read]}
    - {name: wide, parallelism: auto, recorded-parallelism: 2, duration: 1 min, inputs: [read]}
faults:
  - {at: 30 s, kill: taskmanager}
expect: {outcome: failed}
