# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-forward-edge
about: After a recovery, a forward consumer reads only a part of its rows.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: write, parallelism: auto, recorded-parallelism: 1, duration: 10 s}
    - {name: commit, parallelism: auto, recorded-parallelism: 1, max-parallelism: 2, forward: true, duration: 1 s, inputs: [{from: write, exchange: pointwise}]}
faults:
  - {at: 5 s, kill: jobmanager}
expect: {allow: [wrong-output]}
