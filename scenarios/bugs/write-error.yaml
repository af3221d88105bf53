# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-write-error
about: One failed flush ends event logging.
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
  - {on: store.flush, fail: EIO}
expect: {allow: [known-issues]}
