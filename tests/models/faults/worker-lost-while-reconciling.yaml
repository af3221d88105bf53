# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: worker-lost-while-reconciling
about: A TaskManager that reported in time and is lost before recovery ends is not a late one.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: exponential-delay}
profile: hardened
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 7},
  {name: s1, duration: 1 s, parallelism: 1},
  {name: s4, duration: 1 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {when: {stage: s1, finished: 100%}, terminate: master},
  {on: store.flush, nth: 10, fail: EIO, count: 20},
  {every: 90 s, count: 1, freeze: worker, for: 100 s}]
stop-at: 2 d
