# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss
about: The JobManager's node loses power when the finishes of stage b are flushed but not synced.
config: {execution.batch.job-recovery.enabled: true, restart-strategy.type: exponential-delay}
profile: hardened
cluster: {workers: 2, slots: 5}
master: {replace: 30 s}
storage: posix
job:
  stages:
    - {name: a, duration: 1 s, parallelism: 20}
    - {name: b, duration: 2 s, parallelism: 200, inputs: [{from: a}]}
faults: [{when: {stage: b, finished: 80%}, power-loss: master, workers: 0}]
