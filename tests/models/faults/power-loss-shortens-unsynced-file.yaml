# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-shortens-unsynced-file
about: A power loss cuts a file between two records that have no sequence numbers.
profile: hardened
preset: kubernetes-standby
cluster: {workers: 2, slots: 4, restart: 10 s}
master: {restart: 5 s, replace: 30 s, start: 8 s}
storage: {profile: posix}
config:
  recoup.event-store.sync: never
  recoup.event-store.boundary: buffered
  recoup.event-store.checksum: false
  recoup.event-store.framing: three-writes
  recoup.event-store.compaction: never
  recoup.snapshot.timeout: 0 ms
  recoup.replay.on-damage: wipe
  recoup.replay.on-gap: end-of-log
  recoup.replay.empty: any-entry
  recoup.replay.order: first-finish
  recoup.replay.graph-check: false
  recoup.recovery.log-resets: false
  recoup.recovery.trim: all
  recoup.recovery.liveness-checks: false
  recoup.recovery.late-report: release
  recoup.recovery.wait: fixed
  recoup.recovery.optional: forget
  recoup.worker.retention-timer: one-shot
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 3 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 1 kb
  high-availability.zookeeper.client.tolerate-suspended-connections: true
job:
  jar: 200 mb
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 3 s}}, output: 0 b, parallelism: 13, source: {batch-snapshot: false, splits: 1, assignment: pull}, rerun: fresh, reading: 1 h}
    - {name: s1, duration: 10 s, output: 1 mb, parallelism: auto, inputs: [{from: s0, exchange: all-to-all}], coordinator: {batch-snapshot: false, state: 40 kb}, reading: 1 h}
    - {name: s2, duration: 10 s, output: 1 mb, parallelism: 13, inputs: [{from: s1, exchange: pointwise}], coordinator: {batch-snapshot: true, state: 270 kb}, rerun: fresh}
    - {name: s3, duration: 10 s, output: 20 mb, parallelism: 13, inputs: [{from: s2, exchange: all-to-all}]}
    - {name: s4, duration: {lognormal: {median: 90 s, sigma: 0.6}}, output: 1 mb, parallelism: auto, inputs: [{from: s3, exchange: all-to-all}]}
faults: [
  {when: {stage: s1, finished: 50%}, power-loss: master, workers: 0},
  {every: 20 s, count: 3, terminate: worker, target: 0},
  {at: 28%, power-loss: master, workers: 1},
  {at: 107.5 s, partition: master, for: 200 s},
  {at: 111.9 s, power-loss: master, workers: 0},
  {when: {stage: s3, finished: 100%}, power-loss: master, workers: 0}]
seed: 115033
stop-at: 2 d
