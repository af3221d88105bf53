# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: slow
about: Runs that take a while, so that a sweep can be killed between them.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
job:
  stages:
    - {name: work, parallelism: 20000, duration: 1 s}
cluster: {workers: 1, slots: 1, deploy: 0 s}
ha: none
storage: ideal
network: {latency: 0 s}
