# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: partitioned-master-checkpoints
about: A partitioned JobManager resets a subtask, and its checkpoint then omits the subtask.
profile: hardened
preset: kubernetes-standby
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - {name: scan, parallelism: 1, duration: 5 s}
    - {name: sum, parallelism: 1, duration: 1 min, inputs: [{from: scan}]}
cluster: {workers: 1, slots: 1}
faults:
  - {at: 20 s, kill: master}
  - {at: 21 s, freeze: worker, target: 0, for: 3 min}
  - {at: 76 s, partition: master}
  - {on: store.append, nth: 5, fail: EIO}
