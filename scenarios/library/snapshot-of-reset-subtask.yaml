# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: snapshot-of-reset-subtask
about: Does a snapshot still count after the subtask that carried it was reset?
config: {execution.batch.job-recovery.snapshot.min-pause: 1 h}
cluster: {workers: 3, slots: 1}
job:
  stages:
    - {name: a, parallelism: 1, duration: 35 s}
    - {name: b, parallelism: 1, duration: 10 min, inputs: [{from: a}]}
    - name: scan
      parallelism: 100
      duration: 10 s
      source: {batch-snapshot: true, assignment: fixed}
faults:
  - {name: worker, at: 40 s, kill: taskmanager, target: 0}
  - {name: crash, at: 80 s, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
