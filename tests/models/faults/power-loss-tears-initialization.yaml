# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-tears-initialization
about: A power loss cuts the first event file short, and the second one refers to a stage that is missing.
config: {execution.batch.job-recovery.enabled: true}
profile: flink-1.20
cluster: {workers: 1, slots: 1}
storage: posix
job:
  stages:
    - {name: a, duration: 1 s, parallelism: 1}
    - {name: b, duration: 1 s, parallelism: 5}
    - {name: c, duration: 60 s, parallelism: 1}
faults: [{at: 17%, power-loss: master}]
seed: 631809
expect: {state: FAILED, findings: [S7]}
