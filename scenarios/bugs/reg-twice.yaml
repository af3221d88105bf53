# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-reg-twice
about: The TaskManager registers twice, and its second report deletes the recovered partition.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, asked: twice, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: 1, duration: 10 s, inputs: [{from: map}]}
faults:
  - {at: 15 s, kill: jobmanager}
expect: {allow: [FAILED, known-issues]}
