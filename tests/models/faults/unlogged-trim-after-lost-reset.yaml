# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: unlogged-trim-after-lost-reset
about: A reset is lost with the buffer, and the next master discards the finishes without logging that.
profile: hardened
preset: yarn-zookeeper
cluster: {workers: 3, slots: 2, restart: 10 s}
master: {restart: 30 s, replace: 30 s}
storage: {profile: ideal}
config:
  recoup.event-store.roll: stage-end
  recoup.event-store.boundary: buffered
  recoup.event-store.framing: three-writes
  recoup.snapshot.timeout: 0 ms
  recoup.replay.holes: skip
  recoup.replay.on-damage: wipe
  recoup.replay.empty: any-entry
  recoup.recovery.log-resets: false
  recoup.recovery.trim: all
  recoup.recovery.closure: stage-only
  recoup.recovery.late-report: release
  recoup.recovery.optional: forget
  recoup.partitions.release-recovered: false
  recoup.worker.retention: by-notice
  recoup.worker.recovery-enabled: false
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 1 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  yarn.application-attempts: 100
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  job-event.store.write-buffer.flush-interval: 20 s
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 1 mb
job:
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 90 s}}, output: 20 mb, parallelism: 1, source: {batch-snapshot: true, splits: 1, assignment: pull}}
    - {name: s1, duration: 10 s, output: 1 mb, parallelism: auto, inputs: [{from: s0, exchange: all-to-all}]}
faults: [
  {at: 83%, kill: worker},
  {every: 90 s, count: 5, kill: master},
  {on: store.mkdir, nth: 22, fail: ETIMEDOUT, count: 20},
  {on: store.remove, nth: 6, fail: EIO, count: 1}]
seed: 987326
stop-at: 2 d
