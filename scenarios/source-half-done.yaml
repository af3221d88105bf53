# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: source-half-done
about: How much of a half-read source is recovered if its subtasks request splits, as in most Flink sources?
config: {execution.batch.job-recovery.snapshot.min-pause: 0 s}
faults:
  - {at: 12 s, kill: jobmanager}
# Nothing, whatever the pause between snapshots. Readers ask for the next split until none is left, so
# the first 40 subtasks read everything, and none has finished before the end of the stage.
expect:
  state: FINISHED
  outcome: finished
  finished-forgotten: {equals: 0}
  lost-work.running-at-crash: {at-least: 7 min}
