# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: crash-before-stage-end
about: What is lost when the JobManager crashes one subtask before the end of a stage?
faults:
  - {when: {stage: join, finished: 97.5%}, kill: jobmanager}  # 39 of 40
# Under the default min-pause of 3 min the last recovery point was the end of the scan.
expect:
  state: FINISHED
  outcome: finished
  finished-forgotten: {equals: 39}
  lost-work.not-snapshotted: {at-least: 10 min}
