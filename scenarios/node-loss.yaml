# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: node-loss
about: What does the loss of the JobManager's node cost on YARN?
profile: flink-1.20
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
cluster: {workers: 4, slots: 2}
job:
  stages:
    - {name: scan, parallelism: 16, duration: 5 min, output: 64 mb}
    - {name: join, parallelism: 8, duration: 10 min, inputs: [{from: scan}]}
faults: [{at: 75%, node-loss: jobmanager, workers: 1}]
expect:
  outage: {at-least: 10 min}
  tasks-rerun: {equals: 4}
