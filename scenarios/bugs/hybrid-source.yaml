# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-hybrid-source
about: A recovered HybridSource fails a job that has no restart strategy.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: read, parallelism: 2, duration: 10 s, source: {connector: hybrid, assignment: fixed}}
faults:
  - {at: 15 s, kill: jobmanager}
expect: {state: FAILED, findings: [R16]}
