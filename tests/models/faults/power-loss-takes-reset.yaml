# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-takes-reset
about: A power loss removes the record of a reset.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000000}
profile: flink-1.20
cluster: {workers: 1, slots: 1}
storage: {profile: posix}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2},
  {name: s1, duration: 1 s, parallelism: 2, inputs: [{from: s0}]},
  {name: s2, duration: 15 s, parallelism: 13, inputs: [{from: s0}]}]}
faults: [
  {at: 113.5 s, kill: worker},
  {at: 196.2 s, power-loss: master}]
seed: 316499
stop-at: 2 d
