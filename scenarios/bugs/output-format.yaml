# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-output-format
about: The new JobManager deletes the file of a recovered writer.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: write, parallelism: 2, duration: 10 s, sink: output-format}
faults:
  - {at: 15 s, kill: jobmanager}
expect: {allow: [wrong-output]}
