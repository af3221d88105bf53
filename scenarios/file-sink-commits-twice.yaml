# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: file-sink-commits-twice
about: Does a crash while a FileSink commits duplicate rows?
profile: flink-1.20
preset: yarn-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
cluster: {workers: 4, slots: 2}
job:
  stages:
    - {name: scan, parallelism: 8, duration: 1 min, output: 64 mb}
    - name: write
      parallelism: 8
      duration: {uniform: {from: 20 s, to: 2 min}}
      inputs: [{from: scan}]
    - name: commit
      parallelism: 8
      duration: 1 s
      commits: true
      inputs: [{from: write, exchange: pointwise}]
faults: [{when: {stage: commit, finished: 50%}, kill: jobmanager}]
expect:
  outcome: wrong-output
  findings: [T7]
  tasks-duplicated: {at-least: 4}
