# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-removes-unsynced-file
about: A power loss removes a file that was never synced, and keeps a later one.
profile: hardened
preset: standalone-zookeeper
cluster: {workers: 6, slots: 1, restart: 10 s, reconnect: 3 s}
master: {restart: 5 s, replace: 350 s}
storage: {profile: posix}
config:
  recoup.event-store.sync: never
  recoup.event-store.boundary: buffered
  recoup.event-store.fencing: false
  recoup.snapshot.on-failure: stop-recording
  recoup.replay.graph-check: false
  recoup.recovery.log-resets: false
  recoup.recovery.trim: all
  recoup.recovery.liveness-checks: false
  recoup.recovery.closure: stage-only
  recoup.recovery.late-worker: ignore
  recoup.partitions.release-recovered: false
  recoup.worker.retention: by-notice
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 3 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  execution.batch.job-recovery.previous-worker.recovery.timeout: 0 s
  job-event.store.write-buffer.flush-interval: 7 ms
  taskmanager.slot.timeout: 100 s
  heartbeat.rpc-failure-threshold: 1
job:
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 3 s}}, output: 20 mb, parallelism: auto, source: {batch-snapshot: false, splits: 7, assignment: fixed}, coordinator: {state: 100 kb}, reading: 1 s}
    - {name: s1, duration: {uniform: {from: 0 s, to: 400 s}}, output: 1 mb, parallelism: auto, inputs: [{from: s0, exchange: pointwise}]}
faults: [
  {when: {stage: s1, finished: 50%}, power-loss: master, workers: 0},
  {at: 1.9 s, kill: master},
  {when: {stage: s1, finished: 100%}, power-loss: master, workers: 1},
  {on: store.remove, nth: 2, moment: after, kill: master},
  {when: {stage: s0, finished: 50%}, power-loss: master, workers: 1}]
seed: 490682
stop-at: 2 d
