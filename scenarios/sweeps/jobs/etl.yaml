# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: etl-any-moment
about: What does a JobManager crash at a random time cost an ETL job of several hours?
profile: flink-1.20
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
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
    - name: extract
      parallelism: 400
      duration: {lognormal: {median: 8 min, sigma: 0.5}}
      output: 1 gb
      source: {splits: 4000, batch-snapshot: true}
    - name: clean
      parallelism: 400
      duration: {lognormal: {median: 5 min, sigma: 0.4}}
      output: 800 mb
      inputs: [{from: extract, exchange: pointwise}]
    - name: join
      parallelism: 200
      duration: {lognormal: {median: 25 min, sigma: 0.3}}
      output: 1 gb
      inputs: [{from: clean, exchange: all-to-all}]
    - name: aggregate
      parallelism: 100
      duration: {lognormal: {median: 12 min, sigma: 0.3}}
      output: 200 mb
      inputs: [{from: join, exchange: all-to-all}]
    - name: load
      parallelism: 20
      duration: {lognormal: {median: 10 min, sigma: 0.2}}
      inputs: [{from: aggregate, exchange: all-to-all}]
master: {standby: true}
cluster: {workers: 25, slots: 4}
storage: hdfs
faults:
  - {at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
expect:
  state: FINISHED
  allow: [known-issues]
