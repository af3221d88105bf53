# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: zookeeper
profile: flink-1.20
preset: standalone-zookeeper
job:
  stages:
    - {name: s0, parallelism: 46, duration: {lognormal: {median: 24 s, sigma: 0.5}}, source: {connector: filesystem, splits: 46, assignment: pull}}
    - {name: s1, parallelism: 30, duration: {lognormal: {median: 47 s, sigma: 0.5}}, inputs: [{from: s0}]}
master: {standby: true}
cluster: {workers: 2, slots: 2}
storage: {profile: hdfs}
config:
  high-availability.type: zookeeper
  execution.batch.job-recovery.enabled: true
