# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: wiped-checkpoint-of-compacted-files
about: One deposed master compacts the log while another reads it, and the reader removes the checkpoint.
profile: hardened
preset: kubernetes-standby
cluster: {workers: 2, slots: 2, restart: 60 s, asked: once}
master: {restart: 0 s, replace: 350 s}
storage: {profile: ideal, bandwidth: 10 kb/s}
config:
  recoup.event-store.roll: stage-end
  recoup.event-store.checksum: false
  recoup.event-store.framing: three-writes
  recoup.event-store.fencing: false
  recoup.event-store.reset-early: false
  recoup.replay.on-damage: wipe
  recoup.replay.on-gap: end-of-log
  recoup.replay.order: first-finish
  recoup.recovery.log-resets: false
  recoup.recovery.liveness-checks: false
  recoup.recovery.closure: stage-only
  recoup.recovery.late-worker: ignore
  recoup.partitions.release-after: finish
  recoup.partitions.release-recovered: false
  recoup.worker.retention: by-notice
  recoup.worker.retention-timer: one-shot
  recoup.worker.recovery-enabled: false
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 1 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
job:
  stages:
    - {name: s0, duration: {lognormal: {median: 3 s, sigma: 0.6}}, output: 20 mb, parallelism: 13, source: {batch-snapshot: true, splits: 0, assignment: fixed}, rerun: fresh}
    - {name: s1, duration: 30 s, output: 1 mb, parallelism: 5, inputs: [{from: s0, exchange: all-to-all}]}
    - {name: s2, duration: {lognormal: {median: 30 s, sigma: 0.6}}, output: 1 mb, parallelism: 5, inputs: [{from: s0, exchange: all-to-all}, {from: s1, exchange: all-to-all}], reading: 1 s}
    - {name: s3, duration: {uniform: {from: 0 s, to: 90 s}}, output: 1 mb, parallelism: 8, inputs: [{from: s1, exchange: pointwise}, {from: s0, exchange: pointwise}], rerun: fresh}
    - {name: s4, duration: 1 s, output: 0 b, parallelism: 5, source: {batch-snapshot: true, splits: 40, assignment: fixed}, coordinator: {state: 100 kb}, commits: true}
faults: [
  {every: 20 s, count: 3, partition: master, for: 30 s},
  {at: 27.4 s, kill: master},
  {at: 29.0 s, kill: master}]
seed: 906376
stop-at: 2 d
