# SPDX-License-Identifier: GPL-3.0-or-later
#
# The job and cluster of the drains, TaskManager losses and pauses, with Flink's default options.
# Flink chooses the parallelism of the last stage at run time, which a hang after a failover needs.
version: 1
name: four-slots
profile: flink-1.20
preset: kubernetes
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.adaptive.auto-parallelism.min-parallelism: 8
  execution.batch.adaptive.auto-parallelism.max-parallelism: 8
cluster: {workers: 2, slots: 4, worker-id: 8, restart: 5 s}
master: {standby: false, restart: 5 s}
storage: posix
job:
  stages:
    - {name: src, parallelism: 8, duration: 2 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 8, duration: 4 s, output: 256 kb, inputs: [{from: src}]}
    - {name: last, parallelism: auto, duration: 6 s, inputs: [{from: mid}]}
