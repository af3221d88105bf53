# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: removed-worker-dies
about: A frozen TaskManager is killed after its heartbeat has timed out.
profile: flink-1.20
preset: kubernetes
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - {name: scan, parallelism: 2, duration: 5 min}
cluster: {workers: 2, slots: 1}
faults:
  - {at: 10 s, freeze: worker, target: 1, for: 4 min}
  - {at: 2 min, kill: worker, target: 1}
