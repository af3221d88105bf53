# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: workers-come-back
about: 100 TaskManagers reconnect after an exponential time with a mean of 5 s. How long is the wait?
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  job-event.store.write-buffer.flush-interval: 100 ms
job:
  stages:
    - {name: map, parallelism: 100, duration: 10 s, output: 1 b}
    - name: reduce
      parallelism: 100
      duration: 100 s
      inputs: [{from: map, exchange: all-to-all}]
cluster:
  workers: 100
  slots: 1
  deploy: 0 s
  restart: never
  reconnect: {exponential: {mean: 5 s}}
master: {start: 0 s, standby: true}
ha: {detect: 1 s}
storage: ideal
network: {latency: 0 s}
faults:
  - {at: 20 s, kill: jobmanager}
expect:
  state: FINISHED
