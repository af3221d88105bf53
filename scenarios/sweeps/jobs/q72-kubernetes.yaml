# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../../tpcds/q72-base.yaml
name: q72-any-moment-kubernetes
about: What does a crash of the master at any moment of query 72 of TPC-DS cost?
ha: kubernetes
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 100
master: {standby: true}
faults:
  - {at: {uniform: {from: 1%, to: 99%}}, kill: master}
expect:
  state: FINISHED
  allow: [known-issues]
# Leaves REG-TWICE out, so that the sweeps show the effect of their own axes.
cluster: {asked: once}
