# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: replaced-file-loses-producer
about: A replaced event file loses a producer's event, but not those of its consumers.
config: {
  execution.batch.job-recovery.enabled: true,
  taskmanager.slot.timeout: 1 ms,
  jobmanager.partition.release-during-job-execution: false,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000000}
profile: flink-1.20
preset: kubernetes-standby
cluster: {workers: 2, slots: 1}
network: {latency: 0 s}
job: {jar: 200 mb, stages: [
  {name: s0, duration: {uniform: {from: 0 s, to: 3 s}}, parallelism: 8},
  {name: s1, duration: 0 s, parallelism: 5, inputs: [{from: s0, exchange: pointwise}]},
  {name: s2, duration: {lognormal: {median: 30 s, sigma: 0.6}}, parallelism: 6, inputs: [{from: s0, exchange: pointwise}]}]}
faults: [
  {every: {exponential: {mean: 1 min}}, count: 2, freeze: master, for: 200 s},
  {when: {stage: s1, finished: 100%}, kill: master},
  {at: 2.3 s, kill: worker, target: 0},
  {when: {stage: s1, finished: 50%}, kill: worker},
  {at: 91%, kill: master}]
seed: 548926
stop-at: 2 d
expect: {outcome: failed}
