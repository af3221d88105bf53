# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: contiguous-file-after-failed-flush
about: The first flush of a contiguous file fails, and the file must not get its header twice.
profile: flink-1.20
preset: kubernetes
cluster: {workers: 3, slots: 2, restart: 10 s, asked: once, reconnect: 100 ms}
master: {restart: 5 s, replace: 350 s}
network: {latency: {uniform: {from: 0 s, to: 20 ms}}}
storage: {profile: nfs}
config:
  recoup.event-store.framing: contiguous
  recoup.replay.on-damage: keep-prefix
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  execution.batch.job-recovery.previous-worker.recovery.timeout: 1 s
  taskmanager.registration.timeout: 5 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.slot.timeout: 1 ms
job:
  jar: 200 mb
  stages:
    - {name: s0, duration: 30 s, output: 20 mb, parallelism: 13, source: {batch-snapshot: true, splits: 40, assignment: fixed}, rerun: fresh}
    - {name: s1, duration: {uniform: {from: 0 s, to: 90 s}}, output: 1 mb, parallelism: 3, inputs: [{from: s0, exchange: all-to-all}], rerun: fresh, reading: 1 s}
    - {name: s2, duration: {lognormal: {median: 30 s, sigma: 0.6}}, output: 20 mb, parallelism: 8, source: {batch-snapshot: true, splits: 1, assignment: fixed}, rerun: fresh, reading: 1 h}
faults: [
  {at: 84%, power-loss: master, workers: 0},
  {at: 30.3 s, partition: master, heals-after: 5 s},
  {on: store.flush, nth: 1, fail: ETIMEDOUT, count: 1},
  {on: store.mkdir, nth: 1, moment: mid, kill: master},
  {on: store.sync, nth: 11, fail: ETIMEDOUT, count: 5},
  {when: {stage: s1, finished: 100%}, power-loss: master, workers: 0}]
seed: 394460
stop-at: 2 d
