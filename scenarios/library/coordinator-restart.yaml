# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: coordinator-restart
about: Do consumers run again when a coordinator without snapshots restarts its stage?
cluster: {workers: 1, slots: 1}
job:
  stages:
    - {name: a, parallelism: 2, duration: 1 s, coordinator: {batch-snapshot: false}}
    - {name: b, parallelism: 2, duration: 3 min, inputs: [{from: a, exchange: pointwise}]}
faults:
  - {name: crash, at: 20 s, kill: jobmanager}
  - {name: worker, at: 6 min, kill: taskmanager}
expect:
  state: FINISHED
  outcome: finished
