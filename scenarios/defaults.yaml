# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: defaults
about: What does a crash in the second stage cost with recovery on and everything else at Flink's defaults?
faults:
  - {when: {stage: join, finished: 20%}, kill: jobmanager}
# The scan ended with a recovery point, so it comes back; the join, of which 8 subtasks had
# finished since, runs again.
expect:
  state: FINISHED
  outcome: finished
  lost-work.recovery-disabled: {equals: 0 s}
  lost-work.running-at-crash: {at-least: 1 min}
  finished-forgotten: {at-most: 8}
