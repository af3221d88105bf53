# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: busy-checkpoint
about: What is recovered of the finishes that arrive during a checkpoint?
config: {execution.batch.job-recovery.snapshot.min-pause: 3 min}
storage: {profile: hdfs, bandwidth: 1 mb/s}
cluster: {workers: 25}
engine: {payload: 40 kb, audit: true}
job:
  stages:
    - {name: short, parallelism: 50, duration: {uniform: {from: 1 s, to: 10 s}}}
    - name: long
      parallelism: 50
      duration: {uniform: {from: 1 s, to: 30 s}}
      coordinator: {batch-snapshot: true, state: 2 kb}
faults:
  - {name: crash, when: {stage: long, finished: 95%}, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
