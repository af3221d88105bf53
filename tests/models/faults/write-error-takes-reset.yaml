# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: write-error-takes-reset
about: A write error loses the record of a reset.
config: {
  execution.batch.job-recovery.enabled: true,
  job-event.store.write-buffer.flush-interval: 20 s,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000000}
profile: flink-1.20
cluster: {workers: 2, slots: 1}
job: {stages: [
  {name: s0, duration: 90 s, parallelism: 3},
  {name: s1, duration: 1 s, parallelism: 1, inputs: [{from: s0}]},
  {name: s2, duration: 1 s, parallelism: 2, inputs: [{from: s1, exchange: pointwise}]}]}
faults: [
  {on: store.flush, nth: 3, fail: EACCES},
  {at: 159.7 s, terminate: worker},
  {when: {stage: s2, finished: 50%}, node-loss: master},
  {every: 90 s, count: 2, terminate: worker}]
stop-at: 2 d
