# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: library-base
profile: hardened
storage: hdfs
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 20 s
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
cluster: {workers: 6, slots: 4}
engine: {payload: 200 b, clean-up-failures: 10%}
job:
  stages:
    - name: scan
      parallelism: 150
      duration: {uniform: {from: 10 s, to: 30 s}}
      output: 8 mb
      source: {splits: 600, batch-snapshot: true, assignment: fixed}
    - name: filter
      parallelism: 75
      duration: {uniform: {from: 10 s, to: 30 s}}
      output: 4 mb
      inputs: [{from: scan, exchange: pointwise}]
      coordinator: {batch-snapshot: true, state: 2 kb}
    - name: count
      parallelism: 30
      duration: {uniform: {from: 10 s, to: 30 s}}
      output: 1 mb
      inputs: [{from: scan}]
    - name: join
      parallelism: 100
      duration: {uniform: {from: 10 s, to: 30 s}}
      inputs: [{from: filter, exchange: pointwise}, {from: count}]
