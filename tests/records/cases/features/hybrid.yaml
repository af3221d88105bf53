# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: hybrid
profile: flink-1.20
job:
  stages:
    - {name: read, parallelism: 2, duration: {values: [4 min, 12 min]}, output: 1 gb, source: {connector: hybrid, assignment: fixed}}
    - {name: sum, parallelism: 1, duration: 1 min, inputs: [{from: read}]}
cluster: {workers: 1, slots: 2}
faults: [{at: 8 min, kill: jobmanager}]
