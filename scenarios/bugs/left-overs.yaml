# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-left-overs
about: A partition stays on disk because one of its consumers finished before the crash.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: 2, duration: 10 s, inputs: [{from: map}]}
faults:
  - {at: 25 s, kill: jobmanager}
expect: {allow: [known-issues]}
