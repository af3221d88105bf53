# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: storage-quota
about: Is an HDFS quota of 400 mb enough for an event log of 13 mb?
config: {execution.batch.job-recovery.snapshot.min-pause: 0 s}
storage: {capacity: 400 mb}
faults:
  - {name: crash, when: {stage: join, finished: 50%}, kill: jobmanager}
# No. The scan's events count three times, and the join's file needs three blocks of 128 mb.
expect:
  outcome: finished
  lost-work.recording-stopped: {at-least: 2 min}
