# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: short
profile: flink-1.20
preset: standalone-zookeeper
job:
  stages:
    - {name: s0, parallelism: 13, duration: {lognormal: {median: 36 s, sigma: 0.5}}, source: {connector: filesystem, splits: 26, assignment: pull}}
    - {name: s1, parallelism: 13, duration: {lognormal: {median: 23 s, sigma: 0.2}}, source: {connector: filesystem, splits: 52, assignment: pull}}
    - {name: s2, parallelism: 17, duration: {lognormal: {median: 19 s, sigma: 0.3}}, source: {connector: filesystem, splits: 17, assignment: pull}}
    - {name: s3, parallelism: 11, duration: {lognormal: {median: 26 s, sigma: 0.2}}, inputs: [{from: s0}]}
    - {name: s4, parallelism: 10, duration: {lognormal: {median: 31 s, sigma: 0.3}}, inputs: [{from: s1}, {from: s2}, {from: s3}]}
master: {standby: true}
cluster: {workers: 4, slots: 2}
storage: {profile: nfs}
config:
  high-availability.type: zookeeper
  execution.batch.job-recovery.enabled: true
  env.java.opts.jobmanager: -Xrs
  job-event.store.write-buffer.flush-interval: 100 ms
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
