# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: adoption-strands-split
about: A late partition must not replace a running attempt that reads another subtask's split.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 2, slots: 2, deploy: {uniform: {from: 0 s, to: 1 s}}, reconnect: {uniform: {from: 0 s, to: 1 min}}}
job: {stages: [
  {name: s2, duration: 1 s, parallelism: 1},
  {name: s3, duration: 60 s, parallelism: 2, source: {batch-snapshot: true, splits: 1}},
  {name: s4, duration: 1 s, parallelism: 1, inputs: [{from: s3}]}]}
faults: [
  {every: {exponential: {mean: 1 min}}, count: 5, kill: master},
  {on: store.read, partition: master, heals-after: 30 s},
  {when: {stage: s2, finished: 50%}, power-loss: master}]
seed: 697589
stop-at: 2 d
