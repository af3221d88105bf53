# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: early-report-before-failed-recovery
about: A TaskManager reports again at the instant at which the recovery fails.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 1, slots: 1}
network: {latency: 0 s}
storage: {profile: ideal}
job: {stages: [
  {name: s2, duration: 1 s, parallelism: 1},
  {name: s4, duration: 60 s, parallelism: 3, inputs: [{from: s2}]}]}
faults: [
  {at: 199.0 s, kill: master},
  {at: {uniform: {from: 0 s, to: 2 min}}, drain: master}]
stop-at: 2 d
engine: {early-reports: true, changes-plan: true}
