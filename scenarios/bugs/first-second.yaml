# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-first-second
about: A crash before the first flush hangs the job.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s}
faults:
  - {at: 500 ms, kill: jobmanager}
expect: {allow: [TIMEOUT, known-issues]}
