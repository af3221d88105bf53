# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: poisson-requests
about: Subtasks finish as a Poisson process, one per 2 s. What do their flushes cost per hour?
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
job:
  stages:
    - {name: stream, parallelism: 4000, duration: {exponential: {mean: 2 s}}}
cluster: {workers: 1, slots: 1, deploy: 0 s, restart: never}
master: {start: 0 s, standby: true}
ha: {detect: 1 s}
storage: {profile: ideal, price: {flush: 5000 nano-usd}}
network: {latency: 0 s}
stop-at: 3600001 ms
expect:
  state: TIMEOUT
