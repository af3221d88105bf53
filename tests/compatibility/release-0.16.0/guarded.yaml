# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: guarded
about: Two stages whose finished subtasks survive a JobManager crash.
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
job:
  stages:
    - {name: map, parallelism: 16, duration: {uniform: {from: 2 min, to: 4 min}}}
    - {name: reduce, parallelism: 4, duration: 3 min, inputs: [{from: map}]}
cluster: {workers: 2, slots: 2}
