# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: job
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
job:
  stages:
    - name: read
      parallelism: 8
      duration: {lognormal: {median: 2 min, sigma: 0.3}}
      output: 8 mb
      source: {splits: 32, batch-snapshot: true}
    - name: write
      parallelism: 12
      duration: {lognormal: {median: 3 min, sigma: 0.3}}
      inputs: [{from: read, exchange: all-to-all}]
cluster: {workers: 2, slots: 2}
faults: [{name: crash, at: 60%, kill: master}]
