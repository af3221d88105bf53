# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: q88-base.yaml
name: q88-tuned
about: What do a short ZooKeeper session, a standby JobManager and frequent snapshots gain for query 88?
cluster: {asked: once} # as mostly; ../workers-asked-twice.yaml tells of the others
estimates: {report-race: 0%} # leaves out REPORT-RACE, which bugs/report-race shows
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 5 s
  high-availability.zookeeper.client.session-timeout: 10 s
master: {standby: true}
faults:
  - {at: 50%, kill: jobmanager}
# The outage shrinks. The scan in progress still starts over: no setting mends a source that cannot
# snapshot.
expect:
  state: FINISHED
  finished-forgotten: {at-most: 431}
  findings: [W4]
