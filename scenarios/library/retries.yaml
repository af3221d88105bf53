# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: retries
about: How often are errors of an object store retried?
storage: s3
config: {execution.batch.job-recovery.snapshot.min-pause: 3 min}
engine: {early-reports: true, read-size: 16 kb}
faults:
  - {name: outage, at: 100 s, fail: EACCES, for: 90 s}  # the client would hide EIO
  - {name: crash, when: {stage: join, finished: 50%}, kill: jobmanager}
  - {name: reads, on: store.read, nth: 2, fail: EIO, count: 5}
expect:
  state: FINISHED
  outcome: finished
  lost-work.recovery-failed: {equals: 0 s}
