# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: repeated-flush-makes-log-unreadable
about: A failed flush is repeated from inside a record, and the successor rejects the log.
profile: flink-1.20
preset: kubernetes-standby
ha: {detect: 0 s}
cluster: {workers: 2, slots: 1, restart: 10 s, reconnect: 35 s}
master: {restart: 5 s, replace: 30 s}
network: {latency: {uniform: {from: 0 s, to: 20 ms}}}
storage: {profile: s3, bandwidth: 1 mb/s}
config:
  recoup.replay.holes: prefix
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 5 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  job-event.store.write-buffer.size: 4 kb
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 1 mb
job:
  jar: 200 mb
  stages:
    - {name: s0, duration: 10 s, output: 1 mb, parallelism: 2}
    - {name: s1, duration: 0 s, output: 1 mb, parallelism: 2, inputs: [{from: s0, exchange: all-to-all}], coordinator: {batch-snapshot: false, state: 1 kb}}
    - {name: s2, duration: 30 s, output: 1 mb, parallelism: 13, inputs: [{from: s1, exchange: pointwise}]}
    - {name: s3, duration: {lognormal: {median: 3 s, sigma: 0.6}}, output: 20 mb, parallelism: 5, inputs: [{from: s2, exchange: all-to-all}], reading: 1 s}
    - {name: s4, duration: {lognormal: {median: 3 s, sigma: 0.6}}, output: 0 b, parallelism: 8, inputs: [{from: s3, exchange: all-to-all}, {from: s0, exchange: all-to-all}], commits: true}
faults: [
  {at: 120.6 s, kill: master},
  {when: {stage: s0, finished: 50%}, freeze: master, for: 200 s},
  {on: store.sync, nth: 22, moment: after, kill: master},
  {on: store.flush, nth: 2, fail: EIO}]
seed: 874435
stop-at: 2 d
