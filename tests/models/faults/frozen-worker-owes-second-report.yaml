# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: frozen-worker-owes-second-report
about: A TaskManager freezes after its early report, and the job ends before it can repeat it.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 4, slots: 1}
storage: {profile: ideal, create: 2 s, flush: 2 s, read: 2 s}
job: {stages: [
  {name: s0, duration: {uniform: {from: 0 s, to: 1 s}}, parallelism: 5},
  {name: s2, duration: 1 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {on: store.list, nth: 2, kill: jobmanager},
  {during: replay, nth: 2, freeze: taskmanager},
  {during: checkpoint, kill: jobmanager}]
seed: 2
stop-at: 2 d
engine: {record-limit: 512 kb, early-reports: true}
