# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: adoption-lost-after-checkpoint
about: A checkpoint keeps the snapshot of a reset subtask, whose adoption a power loss destroys.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s,
  execution.batch.job-recovery.previous-worker.recovery.timeout: 1 s,
  heartbeat.interval: 1 s,
  heartbeat.timeout: 5 s}
profile: hardened
cluster: {workers: 6, slots: 2, reconnect: {uniform: {from: 0 s, to: 1 min}}}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1, source: {batch-snapshot: true}, coordinator: {state: 100 kb}},
  {name: s1, duration: {lognormal: {median: 30 s, sigma: 0.6}}, parallelism: 7, inputs: [{from: s0}], coordinator: {batch-snapshot: true, state: 1 kb}},
  {name: s3, duration: 1 s, parallelism: 1, inputs: [{from: s1}]}]}
faults: [
  {every: {exponential: {mean: 1 min}}, count: 1, kill: master},
  {when: {stage: s1, finished: 50%}, power-loss: master},
  {at: 49%, kill: worker},
  {at: {uniform: {from: 0 s, to: 2 min}}, kill: master}]
seed: 766974
stop-at: 2 d
