# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: nightly
job:
  stages:
    - {name: scan, parallelism: 8, duration: 3 min, output: 1 mb}
    - {name: join, parallelism: 8, duration: 3 min, inputs: [{from: scan, exchange: all-to-all}]}
cluster: {workers: 2, slots: 2}
