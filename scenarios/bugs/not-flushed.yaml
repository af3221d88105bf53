# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-not-flushed
about: An event that is larger than the write buffer is not flushed.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 2, duration: 10 s, coordinator: {batch-snapshot: true, state: 2 mb}}
expect: {allow: [known-issues]}
