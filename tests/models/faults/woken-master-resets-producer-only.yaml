# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: woken-master-resets-producer-only
about: A woken master logs the reset of a producer, whose consumer it had reset in its recovery.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000000}
profile: flink-1.20
preset: kubernetes-standby
cluster: {workers: 3, slots: 1}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 3 s, sigma: 0.6}}, parallelism: 1},
  {name: s1, duration: 30 s, parallelism: 3},
  {name: s2, duration: 1 s, parallelism: 2, inputs: [{from: s1, exchange: pointwise}]},
  {name: s3, duration: 10 s, parallelism: 1, inputs: [{from: s1}]}]}
faults: [
  {every: 90 s, count: 1, freeze: master},
  {at: 88.1 s, kill: worker},
  {at: 83%, terminate: master},
  {at: 100.0 s, freeze: master, for: 70 s}]
stop-at: 2 d
