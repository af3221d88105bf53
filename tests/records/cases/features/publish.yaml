# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: publish
profile: flink-1.20
job:
  publish: 1 min
  stages:
    - {name: read, parallelism: 4, duration: 2 min, output: 1 gb, source: {connector: sql-filesystem}}
    - {name: write, parallelism: 4, duration: {values: [4 min, 5 min, 6 min, 8 min]}, sink: sql-filesystem, inputs: [{from: read}]}
cluster: {workers: 2, slots: 2}
faults: [{at: 10 min 30 s, kill: jobmanager}]
