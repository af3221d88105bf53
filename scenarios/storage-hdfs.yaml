# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: storage-hdfs
about: How much of a half-finished stage is recovered from an event log on HDFS?
config: {execution.batch.job-recovery.snapshot.min-pause: 2 s}
storage: hdfs
faults:
  - {when: {stage: join, finished: 75%}, kill: jobmanager}
# A flush is durable there: at most the last second is not recorded.
expect:
  state: FINISHED
  lost-work.not-recorded: {at-most: 4 min}
  finished-forgotten: {at-most: 25}
  findings: [W4]
