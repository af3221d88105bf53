# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: tuned
profile: flink-1.20
config-file: config.yaml
job:
  stages:
    - {name: scan, parallelism: 8, duration: 1 min, source: {connector: filesystem, splits: 40}}
    - {name: join, parallelism: 24, duration: {lognormal: {median: 2 min, sigma: 0.3}},
       inputs: [{from: scan}]}
cluster: {workers: 2, slots: 2}
