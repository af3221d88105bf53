# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: two-stages
profile: flink-2.3
preset: kubernetes
job:
  stages:
    - {name: s0, parallelism: 32, duration: {lognormal: {median: 34 s, sigma: 0.5}}, source: {connector: filesystem, splits: 128, assignment: pull}}
    - {name: s1, parallelism: 54, duration: {lognormal: {median: 19 s, sigma: 0.5}}, inputs: [{from: s0}]}
master: {standby: false}
cluster: {workers: 4, slots: 2}
storage: {profile: hdfs}
config:
  high-availability.type: kubernetes
  execution.batch.job-recovery.enabled: true
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
  env.java.opts.jobmanager: -Xrs
  job-event.store.write-buffer.flush-interval: 100 ms
  high-availability.kubernetes.leader-election.renew-deadline: 45 s
