# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-overwrite
about: A second publication deletes the files of a recovered writer.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  publish: 10 s
  overwrite: true
  stages:
    - {name: write, parallelism: 2, duration: 10 s, sink: sql-filesystem}
faults:
  - {at: 25 s, kill: jobmanager}
expect: {allow: [wrong-output]}
