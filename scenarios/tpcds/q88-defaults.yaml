# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: q88-base.yaml
name: q88-defaults
about: What does a crash half-way through TPC-DS query 88 cost with recovery on and Flink's defaults?
cluster: {asked: once} # as mostly; ../workers-asked-twice.yaml tells of the others
estimates: {report-race: 0%} # leaves out REPORT-RACE, which bugs/report-race shows
config:
  execution.batch.job-recovery.enabled: true
faults:
  - {at: 50%, kill: jobmanager}
# Finished scans come back. The scan in progress starts over, since a file source cannot snapshot.
expect:
  state: FINISHED
  finished-forgotten: {at-most: 431}
  findings: [W4]
