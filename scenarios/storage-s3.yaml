# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: storage-s3
about: How much of a half-finished stage is recovered from an event log on S3?
config: {execution.batch.job-recovery.snapshot.min-pause: 2 s}
storage: s3
faults:
  - {when: {stage: join, finished: 75%}, kill: jobmanager}
# Nothing exists there before a file is closed, and files close at the ends of stages only. The
# flush interval has no effect.
expect:
  state: FINISHED
  outcome: finished
  finished-forgotten: {equals: 30}
  lost-work.not-recorded: {at-least: 7 min}
