# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: finish-again-behind-checkpoint
about: Subtasks finish again behind a checkpoint and keep their places before its snapshot.
profile: flink-1.20
preset: kubernetes-standby
ha: {detect: 1 min}
cluster: {workers: 2, slots: 4, restart: 0 s, asked: once}
master: {restart: 5 s, replace: 350 s, start: 8 s}
storage: {profile: posix}
config:
  recoup.event-store.on-error: rearm
  recoup.event-store.checksum: true
  recoup.recovery.liveness-checks: true
  recoup.recovery.late-worker: ask
  recoup.recovery.wait: extend
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 3 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  job-event.store.write-buffer.flush-interval: 7 ms
  jobmanager.partition.release-during-job-execution: false
job:
  stages:
    - {name: s0, duration: {lognormal: {median: 10 s, sigma: 0.6}}, output: 0 b, parallelism: 5, source: {batch-snapshot: true, splits: 7, assignment: pull}, reading: 1 h}
    - {name: s1, duration: {lognormal: {median: 30 s, sigma: 0.6}}, output: 0 b, parallelism: 13, inputs: [{from: s0, exchange: all-to-all}], coordinator: {batch-snapshot: false, state: 1 kb}, reading: 1 h}
faults: [
  {when: {stage: s1, finished: 50%}, node-loss: master, workers: 1},
  {every: 90 s, count: 3, kill: master},
  {at: 46.4 s, kill: master},
  {on: store.flush, nth: 6, fail: EIO, count: 5}]
seed: 875652
stop-at: 2 d
