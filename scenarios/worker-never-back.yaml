# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: worker-never-back
about: What is lost if a TaskManager with needed partitions fails together with the JobManager?
cluster: {restart: never}
faults:
  - {name: master, when: {stage: join, finished: 20%}, kill: jobmanager}
  - {name: worker, when: {stage: join, finished: 20%}, kill: taskmanager, target: 3}
# The new master waits the whole 30 s for the worker, then makes its data again.
expect:
  state: FINISHED
  outcome: finished
  lost-work.partition-lost: {at-least: 20 s}
  outage: {at-least: 30 s}
