# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: filesink-job
base: instant-job.yaml
job:
  stages:
    - {name: read, parallelism: 96, duration: {lognormal: {median: 60 s, sigma: 0.3}},
       output: 100 mb, source: {connector: filesystem, splits: 960}}
    - {name: join, parallelism: 96, duration: {lognormal: {median: 90 s, sigma: 0.3}},
       output: 50 mb, inputs: [{from: read}]}
    - {name: write, parallelism: 32, duration: {lognormal: {median: 45 s, sigma: 0.3}},
       inputs: [{from: join}]}
    - {name: commit, parallelism: 32, duration: 1 s, sink: filesystem,
       inputs: [{from: write, exchange: pointwise}]}
