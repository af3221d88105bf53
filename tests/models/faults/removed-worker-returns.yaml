# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: removed-worker-returns
about: A TaskManager times out after a recovery, and returns after its subtasks were reset.
profile: hardened
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - {name: scan, parallelism: 4, duration: 30 s}
    - {name: sum, parallelism: 1, duration: 5 min, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 1, restart: 10 s}
faults:
  - {at: 80 s, kill: master}
  - {at: 3 min, freeze: worker, target: 0, for: 55 s}
  - {at: 225 s, terminate: worker, target: 1}
