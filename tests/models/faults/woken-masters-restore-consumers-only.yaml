# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: woken-masters-restore-consumers-only
about: One woken master replaces the record of a producer, and another adds those of its consumers.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 5 s}
profile: flink-1.20
preset: kubernetes-standby
cluster: {workers: 6, slots: 1}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1},
  {name: s1, duration: {lognormal: {median: 10 s, sigma: 0.6}}, parallelism: 4, inputs: [{from: s0}]}]}
faults: [
  {every: {exponential: {mean: 1 min}}, count: 3, freeze: master, for: 70 s},
  {at: 53.7 s, freeze: master},
  {at: 90.5 s, kill: worker}]
seed: 116940
stop-at: 2 d
