# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-twice-closure
about: After a failover, a lost TaskManager restarts a whole source, but not all its consumers.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: exponential-delay
cluster: {workers: 2, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 2, duration: 10 s, output: 1 mb, source: {batch-snapshot: false, assignment: fixed}}
    - {name: reduce, parallelism: 2, duration: 1 min, reading: 1 min, inputs: [{from: map, exchange: pointwise}]}
faults:
  - {at: 15 s, kill: jobmanager}
  - {at: 30 s, kill: taskmanager, target: 0}
expect: {allow: [known-issues]}
