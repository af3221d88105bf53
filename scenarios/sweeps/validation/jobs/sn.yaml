# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: poisson-snapshots
about: Subtasks finish as a Poisson process, one per 10 s. How many follow the last recovery point?
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  job-event.store.write-buffer.flush-interval: 1 ms
job:
  stages:
    - {name: stream, parallelism: 1600, duration: {exponential: {mean: 10 s}}}
cluster: {workers: 1, slots: 1, deploy: 0 s, restart: never}
master: {start: 0 s, standby: true}
ha: {detect: 1 s}
storage: ideal
network: {latency: 0 s}
faults:
  - {at: {uniform: {from: 6000 s, to: 12000 s}}, kill: jobmanager}
stop-at: 12010 s
expect:
  state: TIMEOUT
