# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: instant-job
profile: flink-1.20
job:
  stages:
    - {name: read, parallelism: 96, duration: {lognormal: {median: 60 s, sigma: 0.3}},
       output: 100 mb, source: {connector: filesystem, splits: 960}}
    - {name: join, parallelism: 96, duration: {lognormal: {median: 90 s, sigma: 0.3}},
       output: 50 mb, inputs: [{from: read}]}
    - {name: write, parallelism: 32, duration: {lognormal: {median: 45 s, sigma: 0.3}},
       inputs: [{from: join}]}
cluster: {workers: 8, slots: 2}
master: {standby: true}
storage:
  profile: hdfs
  append: {lognormal: {median: 5 ms, sigma: 0.5}}
  flush: {lognormal: {median: 20 ms, sigma: 0.5}}
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 3 min
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  high-availability.kubernetes.leader-election.renew-deadline: 45 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
  execution.batch.adaptive.auto-parallelism.enabled: false
  parallelism.default: 96
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
  env.java.opts.jobmanager: -Xrs
  pekko.remote-fork-join-executor.parallelism-max: 1
  pekko.remote-fork-join-executor.parallelism-min: 1
faults:
  - {at: 12 min, kill: master}
