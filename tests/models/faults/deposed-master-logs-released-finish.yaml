# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: deposed-master-logs-released-finish
about: A deposed master logs a finish whose partition a short-lived successor has released.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 3}
storage: {profile: ideal, append: 2 s, flush: 2 s}
job: {stages: [
  {name: s0, duration: {uniform: {from: 0 s, to: 15 s}}, parallelism: 2},
  {name: s1, duration: 1 s, parallelism: 10},
  {name: s2, duration: 1 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {during: reconcile, drain: master, grace: 0 s},
  {when: {stage: s1, finished: 100%}, partition: master}]
seed: 632728
stop-at: 2 d
engine: {audit: true}
