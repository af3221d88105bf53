# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../../tpcds/q72-base.yaml
name: q72-any-moment
about: What does a JobManager crash at a random time cost TPC-DS query 72?
cluster: {asked: once}
estimates: {report-race: 0%} # leaves out REPORT-RACE, which bugs/report-race shows
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100
  high-availability.zookeeper.client.session-timeout: 10 s
master: {standby: true}
faults:
  - {at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
expect:
  state: FINISHED
  # Some failures in profiles.yaml use up the restarts or the attempts that YARN allows.
  allow: [FAILED, known-issues]
