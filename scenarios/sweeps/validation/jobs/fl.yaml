# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: poisson-flush
about: Subtasks finish as a Poisson process at 10 per second. How many are not yet flushed at a crash?
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
job:
  stages:
    - {name: stream, parallelism: 1600, duration: {exponential: {mean: 100 ms}}}
cluster: {workers: 1, slots: 1, deploy: 0 s, restart: never}
master: {start: 0 s, standby: true}
ha: {detect: 1 s}
storage: ideal
network: {latency: 0 s}
faults:
  - {at: {uniform: {from: 20 s, to: 40 s}}, kill: jobmanager}
stop-at: 42 s
expect:
  state: TIMEOUT
