# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: crash-after-stage-end
about: What is lost if the JobManager crashes just after a stage's end is persisted?
faults:
  - {on: store.close, nth: 2, moment: after, kill: jobmanager}  # the cut at the join's last finish
# The last finish of a stage is always a recovery point: one subtask later than in
# crash-before-stage-end, and nothing that had finished is lost.
expect:
  state: FINISHED
  outcome: finished
  finished-forgotten: {equals: 0}
  tasks-rerun: {equals: 0}
