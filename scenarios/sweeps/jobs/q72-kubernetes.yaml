# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../../tpcds/q72-base.yaml
name: q72-any-moment-kubernetes
about: What does a JobManager crash at a random time cost TPC-DS query 72 on Kubernetes?
ha: kubernetes
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100
master: {standby: true}
faults:
  - {at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
expect:
  state: FINISHED
  allow: [known-issues]
# Leaves REG-TWICE out, so that the sweeps show the effect of their own axes.
cluster: {asked: once}
estimates: {report-race: 0%} # leaves out REPORT-RACE, which bugs/report-race shows
