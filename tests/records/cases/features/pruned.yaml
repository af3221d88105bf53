# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: pruned
profile: flink-1.20
job:
  stages:
    - {name: dates, parallelism: 1, duration: 20 s, output: 1 kb, source: {connector: hive}}
    - {name: collector, parallelism: 1, duration: 2 s, output: 1 kb, inputs: [{from: dates}]}
    - {name: sales, parallelism: 8, duration: 10 min, source: {connector: hive-pruned}, inputs: [{from: collector}]}
cluster: {workers: 4, slots: 2}
faults: [{at: 5 min, kill: jobmanager}]
