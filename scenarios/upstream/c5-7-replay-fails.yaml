# SPDX-License-Identifier: GPL-3.0-or-later
#
# BatchJobRecoveryTest.testReplayEventFailed: the log cannot be read, so it is wiped and the job
# starts over at 25 s as a global failover: 25 + 35 = 60 s. Nobody asks the workers for the old outputs
# any more, so they stay until the job ends (W4).
version: 1
base: base.yaml
name: c5-7-replay-fails
about: Does the job start over when the log cannot be read?
faults:
  - {name: crash, at: 15 s, kill: jobmanager}
  - {name: unreadable, on: store.read, nth: 1, fail: EIO}
expect:
  state: FINISHED
  makespan: {equals: 60 s}
  finished-forgotten: {equals: 5}
  tasks-rerun: {equals: 5}
  lost-work.recovery-failed: {equals: 50 s}
  lost-work.running-at-crash: {equals: 25 s}
  findings: [W4]
