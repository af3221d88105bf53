# SPDX-License-Identifier: GPL-3.0-or-later
#
# JMFailoverITCase.testRecoverFromJMFailover: sources done, sinks running for 5 s at the crash at 15 s.
# START at 25 s, sinks 25 to 45 s.
version: 1
base: failover-base.yaml
name: c6-1-sinks-running
about: Do finished sources survive a failover while the sinks run?
faults:
  - {at: 15 s, kill: jobmanager}
expect:
  state: FINISHED
  makespan: {equals: 45 s}
  finished-forgotten: {equals: 0}
  tasks-rerun: {equals: 0}
  lost-work: {equals: 40 s}
