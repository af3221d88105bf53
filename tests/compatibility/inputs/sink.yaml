# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: sink
about: A job whose FileSink commits twice after some failures.
config-file: flink.yaml
cluster: {workers: 3, slots: 2}
job:
  stages:
    - name: read
      parallelism: 12
      duration: {lognormal: {median: 2 min, sigma: 0.3}}
      output: 8 mb
      source: {connector: filesystem, splits: 48}
    - {name: write, parallelism: 6, duration: {lognormal: {median: 3 min, sigma: 0.3}},
       inputs: [{from: read}]}
    - {name: commit, parallelism: 6, duration: 1 s, commits: true,
       inputs: [{from: write, exchange: pointwise}]}
