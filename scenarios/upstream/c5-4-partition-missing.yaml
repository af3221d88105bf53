# SPDX-License-Identifier: GPL-3.0-or-later
#
# BatchJobRecoveryTest.testRecoverFromJMFailoverAndPartitionsUnavailable: worker 0, which held source
# 0's partition, dies at 16 s; worker 5 is spare. START at 25 s, the wait lasts until 26 s; source 0
# runs again on worker 1 (26 to 36 s), middles 1 to 4 on workers 2 to 5 (26 to 46 s), middle 0 after
# source 0 (36 to 56 s), sinks 56 to 61 s.
version: 1
base: base.yaml
name: c5-4-partition-missing
about: Does only the producer of the missing partition run again?
cluster: {workers: 6}
faults:
  - {at: 15 s, kill: jobmanager}
  - {at: 16 s, kill: taskmanager, target: 0}
expect:
  state: FINISHED
  makespan: {equals: 61 s}
  finished-forgotten: {equals: 1}
  tasks-rerun: {equals: 1}
  lost-work.partition-lost: {equals: 10 s}
  lost-work.running-at-crash: {equals: 25 s}
