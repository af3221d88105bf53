# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: committer
profile: flink-1.20
preset: kubernetes
job:
  stages:
    - {name: read, parallelism: 6, duration: {lognormal: {median: 1 min, sigma: 0.4}},
       source: {connector: filesystem, splits: 180}}
    - {name: write, parallelism: 12, duration: {lognormal: {median: 30 s, sigma: 0.3}},
       inputs: [{from: read}]}
    - {name: commit, parallelism: 12, duration: 200 ms, commits: true,
       inputs: [{from: write, exchange: pointwise}]}
master: {standby: true}
cluster: {workers: 3, slots: 2}
storage: {profile: hdfs}
config:
  high-availability.type: kubernetes
  execution.batch.job-recovery.enabled: true
  high-availability.kubernetes.leader-election.lease-duration: 75 s
