# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-next-recovery
about: A failed recovery leaves a log without stages, and the next failover hangs the job.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: exponential-delay
estimates: {report-race: 100%}  # on Flink, it is likely only with hundreds of partitions
cluster: {workers: 2, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 2, duration: 1 min, output: 1 mb}
    - {name: reduce, parallelism: 1, duration: 30 s, inputs: [{from: map}]}
faults:
  - {at: 65 s, kill: jobmanager}
  - {at: 2 min, kill: jobmanager}
expect: {allow: [TIMEOUT, known-issues]}
