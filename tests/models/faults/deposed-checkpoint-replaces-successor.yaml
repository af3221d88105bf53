# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: deposed-checkpoint-replaces-successor
about: The checkpoint of a deposed master replaces the reset that its successor logged.
profile: hardened
preset: kubernetes
cluster: {workers: 6, slots: 2, restart: 60 s, asked: twice, deploy: {uniform: {from: 0 s, to: 1 s}}}
master: {restart: 5 s, replace: 30 s, start: 0 s}
storage: {profile: gcs}
config:
  recoup.event-store.sync: never
  recoup.event-store.checksum: false
  recoup.event-store.compaction: never
  recoup.event-store.fencing: false
  recoup.replay.on-damage: wipe
  recoup.replay.order: first-finish
  recoup.recovery.liveness-checks: false
  recoup.recovery.late-worker: ignore
  recoup.recovery.wait: fixed
  recoup.recovery.optional: forget
  recoup.worker.retention-timer: one-shot
  recoup.worker.recovery-enabled: false
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 1 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: exponential-delay
  taskmanager.slot.timeout: 1 ms
  high-availability.zookeeper.client.tolerate-suspended-connections: true
job:
  jar: 200 mb
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 400 s}}, output: 0 b, parallelism: auto, source: {batch-snapshot: false, splits: 0, assignment: fixed}, coordinator: {state: 100 kb}}
    - {name: s1, duration: {lognormal: {median: 3 s, sigma: 0.6}}, output: 20 mb, parallelism: auto, inputs: [{from: s0, exchange: pointwise}]}
    - {name: s2, duration: {uniform: {from: 0 s, to: 90 s}}, output: 0 b, parallelism: 1, inputs: [{from: s1, exchange: all-to-all}, {from: s0, exchange: all-to-all}], reading: 1 s}
    - {name: s3, duration: {uniform: {from: 0 s, to: 30 s}}, output: 1 mb, parallelism: 13, reading: 1 h}
faults: [
  {when: {stage: s3, finished: 100%}, drain: master, grace: 1 s, workers: 0},
  {on: store.create, nth: 22, moment: before, kill: master},
  {at: 39%, partition: master, for: 70 s},
  {when: {stage: s0, finished: 100%}, kill: master},
  {at: 120.6 s, kill: master}]
seed: 2
stop-at: 2 d
