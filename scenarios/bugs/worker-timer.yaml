# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-worker-timer
about: A timer from the crash releases a partition that was produced after the recovery.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: 1, duration: 5 min, inputs: [{from: map}], reading: 5 min}
faults:
  - {at: 5 s, kill: jobmanager}
expect: {allow: [known-issues]}
