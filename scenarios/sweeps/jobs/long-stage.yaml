# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: long-stage
about: What does a JobManager crash at a random time cost a job with a stage of ten minutes?
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
job:
  stages:
    - name: scan
      parallelism: 100
      duration: {lognormal: {median: 28 s, sigma: 0.4}}
      output: 64 mb
    - name: write
      parallelism: 10
      duration: {lognormal: {median: 20 s, sigma: 0.4}}
      inputs: [{from: scan, exchange: all-to-all}]
cluster: {workers: 5, slots: 1, asked: once}
ha: zookeeper
preset: standalone-zookeeper
storage: hdfs
faults:
  - {name: crash, at: {uniform: {from: 5%, to: 95%}}, kill: jobmanager}
expect:
  state: FINISHED
  # The job has no restart strategy, and a long flush interval can hang it.
  allow: [FAILED, TIMEOUT, known-issues]
