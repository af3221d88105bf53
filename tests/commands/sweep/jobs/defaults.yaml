# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: defaults
profile: flink-2.3
preset: kubernetes
job:
  stages:
    - {name: s0, parallelism: 18, duration: {lognormal: {median: 40 s, sigma: 0.5}}, source: {connector: filesystem, splits: 18, assignment: pull}}
    - {name: s1, parallelism: 13, duration: {lognormal: {median: 32 s, sigma: 0.5}}, source: {connector: filesystem, splits: 13, assignment: pull}}
    - {name: s2, parallelism: 27, duration: {lognormal: {median: 39 s, sigma: 0.5}}, source: {connector: filesystem, splits: 27, assignment: pull}}
    - {name: s3, parallelism: 13, duration: {lognormal: {median: 18 s, sigma: 0.2}}, inputs: [{from: s0}, {from: s1}, {from: s2}]}
master: {standby: true}
cluster: {workers: 3, slots: 2}
storage: {profile: hdfs}
config:
  high-availability.type: kubernetes
  execution.batch.job-recovery.enabled: true
