# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-two-writers
about: A deposed JobManager writes to the event log that its successor has already read.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  job-event.store.write-buffer.flush-interval: 20 s
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 2, duration: 25 s}
faults:
  - {at: 26 s, partition: jobmanager}
expect: {allow: [known-issues]}
