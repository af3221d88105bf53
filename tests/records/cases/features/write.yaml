# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: write
profile: flink-1.20
job:
  stages:
    - {name: read, parallelism: 4, duration: 2 min, output: 1 gb}
    - {name: write, parallelism: 2, duration: {values: [4 min, 12 min]}, inputs: [{from: read}]}
cluster: {workers: 2, slots: 2}
faults: [{at: 10 min, kill: jobmanager}]
