# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: power-loss
about: What survives two power losses on a disk that needs syncs?
storage: {profile: posix, durable-at: sync}
master: {replace: 20 s}
engine: {batches-failures: true, duplicates: 10%}
faults:
  - {name: first, when: {stage: filter, finished: 50%}, power-loss: jobmanager, workers: 1}
  - {name: worker, when: {stage: count, finished: 50%}, kill: taskmanager}
  - {name: second, when: {stage: join, finished: 50%}, power-loss: jobmanager, workers: 0}
expect:
  state: FINISHED
  outcome: finished
