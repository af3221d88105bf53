# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-hybrid-shuffle
about: With hybrid shuffle, the consumer of a recovered subtask is never scheduled.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch-shuffle-mode: ALL_EXCHANGES_HYBRID_FULL
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: 1, duration: 10 s, inputs: [{from: map}]}
faults:
  - {at: 15 s, kill: jobmanager}
expect: {allow: [TIMEOUT, known-issues]}
