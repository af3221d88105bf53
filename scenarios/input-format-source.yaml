# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: input-format-source
about: Does a recovered InputFormat source read its splits twice?
profile: flink-1.20
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
cluster: {workers: 4, slots: 2, reconnect: 10 ms}
job:
  stages:
    - name: read
      parallelism: 16
      duration: 5 min
      source: {connector: input-format, splits: 64}
    - {name: sum, parallelism: 4, duration: 1 min, inputs: [{from: read}]}
faults: [{at: 70%, kill: jobmanager}]
expect:
  outcome: wrong-output
  findings: [T11]
  tasks-duplicated: {at-least: 1}
