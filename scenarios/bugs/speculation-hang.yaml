# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-speculation-hang
about: After a recovery, a healthy subtask looks slow, and the block of its node never ends.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.speculative.enabled: true
  restart-strategy.type: exponential-delay
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
ha: {detect: 5 s}
storage: ideal
estimates: {jobmaster-start: 2 s}
job:
  stages:
    - {name: map, parallelism: 4, duration: 2 min}
    - {name: reduce, parallelism: 1, duration: 1 min, inputs: [map]}
faults:
  - {at: 7 min, kill: jobmanager}
expect: {allow: [TIMEOUT, known-issues]}
