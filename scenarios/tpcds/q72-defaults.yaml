# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: q72-base.yaml
name: q72-defaults
about: What does a crash half-way through TPC-DS query 72 cost with recovery on and Flink's defaults?
cluster: {asked: once} # as mostly; ../workers-asked-twice.yaml tells of the others
estimates: {report-race: 0%} # leaves out REPORT-RACE, which bugs/report-race shows
config:
  execution.batch.job-recovery.enabled: true
faults:
  - {at: 50%, kill: jobmanager}
# The scans come back; what remains is the join that was running, and the outage: ZooKeeper needs
# up to 40 s to notice.
expect:
  state: FINISHED
  finished-forgotten: {equals: 0}
  lost-work.running-at-crash: {at-least: 5 min}
