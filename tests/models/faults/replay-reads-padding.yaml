# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: replay-reads-padding
about: The replay of a damaged log reads the zeros that stand for the content of records.
profile: flink-1.20
preset: kubernetes
storage: gcs
cluster: {workers: 1, slots: 2, restart: 10 s}
master: {restart: 5 s, replace: 350 s}
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
  execution.batch.job-recovery.previous-worker.recovery.timeout: 1 s
  job-event.store.write-buffer.size: 4 kb
  cluster.registration.initial-timeout: 10 s
  heartbeat.timeout: 3 min
  heartbeat.rpc-failure-threshold: 1
job:
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 3 s}}, output: 1 mb, parallelism: 5}
    - {name: s1, duration: 3 s, output: 0 b, parallelism: 3,
       inputs: [{from: s0, exchange: pointwise}], reading: 1 h}
    - {name: s2, duration: {lognormal: {median: 90 s, sigma: 0.6}}, output: 1 mb, parallelism: 3,
       inputs: [{from: s0, exchange: all-to-all}], reading: 1 h}
    - {name: s3, duration: {uniform: {from: 0 s, to: 30 s}}, output: 0 b, parallelism: 13,
       inputs: [{from: s1, exchange: pointwise}]}
    - {name: s4, duration: 10 s, output: 0 b, parallelism: 8,
       inputs: [{from: s3, exchange: pointwise}, {from: s2, exchange: all-to-all}], rerun: fresh}
faults:
  - {on: store.remove, nth: 3, moment: after, terminate: master, grace: 1 s}
  - {at: 44%, terminate: master, grace: 1 s}
  - {on: store.flush, nth: 2, fail: ENOSPC, count: 1}
  - {when: {stage: s0, finished: 100%}, kill: master}
  - {on: store.create, nth: 1, moment: mid, kill: master}
  - {at: 185.8 s, kill: master}
seed: 112112
stop-at: 2 d
