# SPDX-License-Identifier: GPL-3.0-or-later
#
# BatchJobRecoveryTest.testRecoverFromJMFailover. Crash at 15 s: sources finished, middles running
# for 5 s. START at 25 s, all partitions reported: middles 25 to 45 s, sinks to 50 s.
version: 1
base: base.yaml
name: c5-1-sources-finished
about: Do finished sources keep their partitions while their running consumers restart?
faults:
  - {at: 15 s, kill: jobmanager}
expect:
  state: FINISHED
  makespan: {equals: 50 s}
  tasks: {equals: 12}
  finished-forgotten: {equals: 0}
  tasks-rerun: {equals: 0}
  lost-work: {equals: 25 s}
  lost-work.running-at-crash: {equals: 25 s}
