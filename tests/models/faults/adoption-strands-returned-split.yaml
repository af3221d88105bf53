# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: adoption-strands-returned-split
about: A late partition must not finish the only subtask that is left to read a returned split.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s,
  restart-strategy.type: exponential-delay}
profile: hardened
cluster: {workers: 3, slots: 2, deploy: {uniform: {from: 0 s, to: 1 s}}, reconnect: {uniform: {from: 0 s, to: 1 min}}}
job: {stages: [
  {name: s0, duration: 10 s, parallelism: 6, source: {batch-snapshot: true, splits: 1}},
  {name: s4, duration: 90 s, parallelism: 13, inputs: [{from: s0}]}]}
faults: [
  {at: 16.1 s, freeze: master},
  {at: {uniform: {from: 0 s, to: 2 min}}, kill: master},
  {at: 61%, freeze: worker, for: 50 s, target: 0}]
seed: 230091
stop-at: 2 d
