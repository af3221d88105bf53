# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: woken-master-releases-kept-partitions
about: A master that wakes up orders the release of partitions that its successors need.
profile: flink-1.20
preset: standalone-zookeeper
cluster: {workers: 3, slots: 1, restart: 0 s}
master: {restart: 30 s, replace: 350 s, start: 8 s}
storage: {profile: posix}
config:
  recoup.partitions.release-recovered: true
  recoup.worker.retention: by-job
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 min
job:
  stages:
    - {name: s0, duration: 3 s, output: 20 mb, parallelism: auto, source: {batch-snapshot: true, splits: 40, assignment: pull}}
    - {name: s1, duration: {lognormal: {median: 30 s, sigma: 0.6}}, output: 20 mb, parallelism: 3, inputs: [{from: s0, exchange: all-to-all}]}
    - {name: s2, duration: {lognormal: {median: 3 s, sigma: 0.6}}, output: 0 b, parallelism: 8, inputs: [{from: s1, exchange: all-to-all}], rerun: fresh}
    - {name: s3, duration: 30 s, output: 1 mb, parallelism: 8, inputs: [{from: s0, exchange: pointwise}], reading: 1 s}
    - {name: s4, duration: 10 s, output: 1 mb, parallelism: auto, inputs: [{from: s3, exchange: pointwise}, {from: s1, exchange: pointwise}], commits: true}
faults: [
  {at: 176.5 s, kill: master},
  {at: 191.6 s, kill: master},
  {at: 80%, freeze: master, for: 45 s},
  {on: store.flush, nth: 6, moment: before, kill: master},
  {when: {stage: s3, finished: 100%}, kill: master}]
seed: 766945
stop-at: 2 d
