# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: partition-for-wrongly-restored-consumer
about: A producer runs again for a consumer that was wrongly restored and never reads it.
profile: hardened
preset: kubernetes
cluster: {workers: 2, slots: 2, restart: 10 s, asked: once}
master: {restart: 0 s, replace: 350 s, start: 8 s}
storage: {profile: nfs}
config:
  recoup.event-store.on-error: stop
  recoup.event-store.sync: never
  recoup.event-store.checksum: false
  recoup.event-store.framing: three-writes
  recoup.event-store.compaction: never
  recoup.snapshot.timeout: 0 ms
  recoup.replay.on-damage: wipe
  recoup.replay.empty: any-entry
  recoup.recovery.log-resets: false
  recoup.recovery.trim: all
  recoup.recovery.closure: stage-only
  recoup.recovery.late-worker: ignore
  recoup.recovery.wait: fixed
  recoup.partitions.release-after: finish
  recoup.worker.retention: by-notice
  recoup.worker.retention-timer: one-shot
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 1 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  cluster.registration.initial-timeout: 10 s
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 1 kb
  heartbeat.rpc-failure-threshold: 1
job:
  stages:
    - {name: s0, duration: 10 s, output: 0 b, parallelism: 2, source: {batch-snapshot: true, splits: 40, assignment: fixed}}
    - {name: s1, duration: {lognormal: {median: 10 s, sigma: 0.6}}, output: 0 b, parallelism: 13, inputs: [{from: s0, exchange: all-to-all}], reading: 1 s}
    - {name: s2, duration: 30 s, output: 1 mb, parallelism: 13, inputs: [{from: s1, exchange: pointwise}], reading: 1 s}
faults: [
  {at: 12.3 s, freeze: master, for: 30 s},
  {at: 86.5 s, freeze: master, for: 1 s},
  {when: {stage: s2, finished: 50%}, kill: master},
  {at: 235.8 s, kill: master},
  {at: 247.9 s, kill: master}]
seed: 945383
stop-at: 2 d
