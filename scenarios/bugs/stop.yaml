# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-stop
about: A graceful shutdown makes the TaskManager release its partition.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
preset: standalone-zookeeper
estimates: {election-first: 0%}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: 1, duration: 10 s, inputs: [{from: map}]}
faults:
  - {at: 15 s, terminate: jobmanager}
expect: {allow: [known-issues]}
