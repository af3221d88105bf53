# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: worker-timer
about: Why does a job fail long after its JobManager was replaced?
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
job:
  stages:
    - {name: scan, parallelism: 8, duration: 4 min, output: 64 mb}
    - {name: join, parallelism: 16, duration: 4 min, inputs: [{from: scan}]}
cluster: {workers: 4, slots: 2}
faults:
  - {at: 2 min, kill: jobmanager}
