# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-master-wakes
about: A frozen JobManager resumes and disconnects the TaskManager from its successor.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: exponential-delay
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
preset: standalone-zookeeper
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: 1, duration: 2 min, inputs: [{from: map}]}
faults:
  - {at: 15 s, freeze: jobmanager, for: 1 min}
expect: {allow: [known-issues]}
