# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: two-faults-of-one-event
about: One finish triggers the second fault, and then the first.
profile: hardened
preset: kubernetes-standby
ha: {detect: 2 s}
cluster: {workers: 6, slots: 4, restart: 0 s, deploy: 3 s}
master: {restart: 5 s, replace: 30 s}
storage: {profile: gcs, mkdir: 0 s, list: 0 s, create: 0 s, append: 0 s, flush: 0 s, sync: 0 s, close: 0 s, read: 0 s, remove: 0 s}
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: failure-rate
job:
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 400 s}}, output: 0 b, parallelism: 5, source: {batch-snapshot: true, splits: 40, assignment: fixed}}
    - {name: s1, duration: {uniform: {from: 0 s, to: 400 s}}, output: 20 mb, parallelism: 3, inputs: [{from: s0, exchange: pointwise}], reading: 1 s}
    - {name: s2, duration: 3 s, output: 0 b, parallelism: 1, inputs: [{from: s1, exchange: all-to-all}], reading: 1 h}
faults: [
  {when: {stage: s0, finished: 50%}, kill: master},
  {on: store.create, nth: 5, moment: mid, kill: master}]
seed: 975543
stop-at: 2 d
