# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: replaced-file-hides-later-ones
about: A deposed master replaces a file of its successor, and the replay stops there.
profile: hardened
preset: standalone-zookeeper
cluster: {workers: 6, slots: 4, restart: 10 s, asked: once}
master: {restart: 5 s, replace: 350 s}
network: {latency: 1 s}
storage: {profile: s3}
config:
  recoup.event-store.fencing: false
  recoup.recovery.trim: all
  recoup.recovery.liveness-checks: false
  recoup.worker.retention: by-notice
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 1 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 min
  heartbeat.timeout: 3 min
job:
  stages:
    - {name: s0, duration: 3 s, output: 20 mb, parallelism: 3}
    - {name: s1, duration: 90 s, output: 20 mb, parallelism: 1, rerun: fresh, reading: 1 h}
    - {name: s2, duration: 3 s, output: 20 mb, parallelism: 5, inputs: [{from: s0, exchange: all-to-all}], coordinator: {batch-snapshot: false, state: 40 kb}}
    - {name: s3, duration: {lognormal: {median: 30 s, sigma: 0.6}}, output: 20 mb, parallelism: 13, reading: 1 h}
    - {name: s4, duration: {lognormal: {median: 90 s, sigma: 0.6}}, output: 20 mb, parallelism: 3, inputs: [{from: s3, exchange: pointwise}], reading: 1 s}
faults: [
  {at: 174.8 s, kill: worker, target: 0},
  {every: {exponential: {mean: 1 min}}, count: 5, kill: worker},
  {when: {stage: s3, finished: 50%}, kill: worker, target: 0},
  {every: 20 s, count: 5, partition: master, for: 70 s}]
seed: 192629
stop-at: 2 d
