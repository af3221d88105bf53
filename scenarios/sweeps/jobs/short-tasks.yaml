# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: short-tasks-any-moment
about: What does a JobManager crash cost a job with many short subtasks?
profile: flink-1.20
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 2 s
  high-availability.zookeeper.client.session-timeout: 10 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
  pekko.remote-fork-join-executor.parallelism-max: 1
  pekko.remote-fork-join-executor.parallelism-min: 1
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100
job:
  stages:
    - name: scan
      parallelism: 6000
      duration: {lognormal: {median: 2 s, sigma: 0.3}}
      output: 4 mb
      source: {assignment: fixed, splits: 6000, batch-snapshot: true}
    - name: count
      parallelism: 200
      duration: 4 s
      inputs: [{from: scan, exchange: all-to-all}]
master: {standby: true}
cluster: {workers: 100, slots: 8}
storage: hdfs
faults:
  - {at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
expect:
  state: FINISHED
  allow: [known-issues]
