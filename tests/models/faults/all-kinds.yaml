# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: all-kinds
about: Every kind of fault is injected at a random time.
profile: hardened
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
  execution.batch.job-recovery.snapshot.min-pause: 5 s
job:
  stages:
    - name: orders
      parallelism: 5
      duration: {uniform: {from: 10 s, to: 30 s}}
      output: 8 mb
      source: {splits: 20, batch-snapshot: true}
    - name: items
      parallelism: 2
      duration: 15 s
      source: {splits: 4, batch-snapshot: false}
    - name: join
      parallelism: auto
      duration: {uniform: {from: 20 s, to: 60 s}}
      output: 4 mb
      inputs: [{from: orders}, {from: items}]
    - {name: write, parallelism: 3, duration: 30 s, inputs: [{from: join, exchange: pointwise}]}
cluster: {workers: 3, slots: 2, restart: 15 s}
stop-at: 6 h
faults:
  - {at: {uniform: {from: 1 s, to: 5 min}}, kill: master}
  - {at: {uniform: {from: 1 s, to: 5 min}}, terminate: master}
  - {at: {uniform: {from: 1 s, to: 5 min}}, freeze: master, for: 10 s}
  - {at: {uniform: {from: 1 s, to: 5 min}}, freeze: master, for: 90 s}
  - {at: {uniform: {from: 1 s, to: 5 min}}, partition: master, for: 1 min}
  - {at: {uniform: {from: 1 s, to: 5 min}}, partition: master, heals-after: 15 s}
  - {at: {uniform: {from: 1 s, to: 5 min}}, kill: worker}
  - {at: {uniform: {from: 1 s, to: 5 min}}, terminate: worker}
  - {at: {uniform: {from: 1 s, to: 5 min}}, freeze: worker, for: 15 s}
  - {at: {uniform: {from: 1 s, to: 5 min}}, freeze: worker, for: 80 s}
  - {at: {uniform: {from: 1 s, to: 5 min}}, restart: zookeeper, for: 10 s}
  - {on: store.append, nth: 9, fail: ENOSPC}
  - {at: {uniform: {from: 1 s, to: 5 min}}, power-loss: master}
