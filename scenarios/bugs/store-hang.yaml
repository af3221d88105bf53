# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-store-hang
about: On S3, a crash loses the parallelism of the second stage, and the job hangs.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: s3
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: auto, duration: 10 s, inputs: [{from: map}]}
faults:
  - {at: 15 s, kill: jobmanager}
expect: {allow: [TIMEOUT, known-issues]}
