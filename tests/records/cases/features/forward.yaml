# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: forward
profile: flink-1.20
job:
  stages:
    - {name: read, parallelism: 8, duration: 5 min, output: 8 mb}
    - {name: write, parallelism: auto, recorded-parallelism: 4, duration: 10 min, output: 1 kb, inputs: [{from: read}]}
    - {name: commit, parallelism: auto, recorded-parallelism: 4, forward: true, commits: true, duration: 1 s, inputs: [{from: write, exchange: pointwise}]}
cluster: {workers: 4, slots: 2}
faults: [{at: 10 min, kill: jobmanager}]
