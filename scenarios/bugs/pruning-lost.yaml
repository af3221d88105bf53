# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-pruning-lost
about: After a recovery, a pruned scan reads its whole table.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: filter, parallelism: 1, duration: 10 s}
    - {name: scan, parallelism: 1, duration: 10 s, source: {connector: paimon, filter-keeps: 10%}, inputs: [{from: filter}]}
faults:
  - {at: 15 s, kill: jobmanager}
expect: {findings: [R16]}
