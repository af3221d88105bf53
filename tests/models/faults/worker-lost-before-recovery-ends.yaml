# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: worker-lost-before-recovery-ends
about: A worker is lost while the resets of a recovery become durable, and its reset is logged late.
profile: hardened
preset: yarn-zookeeper
cluster: {workers: 6, slots: 2, restart: 60 s, asked: once}
master: {restart: 30 s, replace: 350 s}
storage: {profile: posix, mkdir: 2 s, list: 2 s, create: 2 s, append: 2 s, flush: 2 s, sync: 2 s, close: 2 s, read: 2 s, remove: 2 s}
config:
  recoup.event-store.on-error: stop
  recoup.event-store.roll: stage-end
  recoup.event-store.boundary: buffered
  recoup.event-store.checksum: false
  recoup.event-store.compaction: never
  recoup.event-store.fencing: false
  recoup.event-store.reset-early: false
  recoup.snapshot.timeout: 0 ms
  recoup.replay.holes: skip
  recoup.replay.empty: any-entry
  recoup.recovery.liveness-checks: false
  recoup.recovery.closure: stage-only
  recoup.recovery.wait: fixed
  recoup.recovery.optional: forget
  recoup.partitions.release-recovered: false
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  yarn.application-attempts: 100
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  heartbeat.timeout: 20 s
  jobmanager.partition.release-during-job-execution: false
  high-availability.zookeeper.client.tolerate-suspended-connections: true
job:
  stages:
    - {name: s0, duration: 0 s, output: 0 b, parallelism: 8, source: {connector: input-format, splits: 40}}
    - {name: s1, duration: {uniform: {from: 0 s, to: 30 s}}, output: 1 mb, parallelism: 8, inputs: [{from: s0, exchange: pointwise}]}
    - {name: s2, duration: 30 s, output: 1 mb, parallelism: 13, inputs: [{from: s1, exchange: pointwise}], rerun: fresh, reading: 1 h}
    - {name: s3, duration: 0 s, output: 20 mb, parallelism: 2, inputs: [{from: s2, exchange: all-to-all}, {from: s1, exchange: all-to-all}], coordinator: {batch-snapshot: false, state: 40 kb}, rerun: fresh}
faults: [
  {at: 68%, node-loss: worker},
  {when: {stage: s0, finished: 50%}, partition: master, for: 30 s},
  {on: store.mkdir, nth: 6, moment: before, kill: master},
  {every: 20 s, count: 5, kill: worker},
  {when: {stage: s0, finished: 100%}, kill: master},
  {when: {stage: s3, finished: 50%}, kill: master}]
seed: 18
stop-at: 2 d
