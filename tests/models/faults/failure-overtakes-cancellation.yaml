# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: failure-overtakes-cancellation
about: Two subtasks fail while their cancellation is in transit. Their slots must become free.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12,
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 1 mb,
  restart-strategy.type: fixed-delay,
  execution.batch.speculative.enabled: true,
  execution.batch.speculative.block-slow-node-duration: 1 s,
  slow-task-detector.execution-time.baseline-lower-bound: 5 s,
  slow-task-detector.execution-time.baseline-ratio: 0}
profile: flink-2.1
preset: yarn-zookeeper
cluster: {workers: 2, slots: 2, deploy: 3 s, exit-notice: {uniform: {from: 0 s, to: 5 s}}}
network: {latency: 1 s}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 30 s, sigma: 0.6}}, output: 20 mb, parallelism: 3},
  {name: s1, duration: {uniform: {from: 0 s, to: 90 s}}, parallelism: auto,
   inputs: [{from: s0, exchange: pointwise}]}]}
faults: [
  {when: {stage: s1, finished: 50%}, restart: zookeeper},
  {every: 20 s, count: 1, slow: taskmanager, factor: 1.5, for: 1 s},
  {at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager},
  {at: 55.4 s, kill: jobmanager}]
seed: 127291
stop-at: 2 d
