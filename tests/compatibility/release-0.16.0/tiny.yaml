# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: tiny
about: Eight subtasks on two slots, with a master that dies in the middle.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
job:
  stages:
    - {name: work, parallelism: 8, duration: {uniform: {from: 1 s, to: 2 s}}}
cluster: {workers: 1, slots: 2, deploy: 0 s}
master: {start: 1 s, standby: true}
ha: {detect: 1 s}
storage: ideal
network: {latency: 0 s}
faults:
  - {name: crash, at: 80%, kill: master}
