# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: wide-last-stage
about: The job ends before librecoup has released all inputs of its last stage, which is no leak.
profile: flink-1.20
config: {execution.batch.job-recovery.enabled: true}
job:
  stages:
    - {name: a, parallelism: 200000, duration: 10 s, output: 1 mb}
    - {name: b, parallelism: 8, duration: {uniform: {from: 1 s, to: 9 s}}, inputs: [{from: a}]}
storage: hdfs
cluster: {workers: 100, slots: 8}
