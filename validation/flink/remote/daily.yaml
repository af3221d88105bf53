# SPDX-License-Identifier: GPL-3.0-or-later
#
# The example daily.yaml and its configuration, on the standalone cluster of the blind test.
version: 1
name: daily
profile: flink-1.20
config-file: ../../../docs/examples/daily-config.yaml
job:
  fixed-parallelism: true
  stages:
    - {name: scan, parallelism: 600, duration: {lognormal: {median: 1 min, sigma: 0.3}},
       output: 128 mb,
       source: {connector: filesystem, splits: 3000, split-state: 200 b, assignment: pull}}
    - {name: join, parallelism: 480, duration: {lognormal: {median: 90 s, sigma: 0.3}},
       inputs: [{from: scan}]}
cluster: {workers: 2, slots: 30}
master: {pid-1: false, replace: 15 s}
