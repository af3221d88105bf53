# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: reset-omits-unlogged-consumer
about: A logged reset omits a consumer that the recovery had dropped without a record.
profile: hardened
preset: standalone-zookeeper
cluster: {workers: 6, slots: 2, restart: 0 s, reconnect: {uniform: {from: 0 s, to: 30 s}}}
master: {restart: 0 s, replace: 30 s, start: 0 s, max-attempts: 100}
network: {latency: 1 s}
storage: {profile: gcs}
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 3 min
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  yarn.application-attempts: 100
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  execution.batch.job-recovery.previous-worker.recovery.timeout: 10 s
  heartbeat.timeout: 5 s
  heartbeat.interval: 1 s
  cluster.registration.initial-timeout: 2 min
  cluster.registration.max-timeout: 2 min
  taskmanager.registration.timeout: 1 h
  recoup.event-store.on-error: stop
  recoup.event-store.checksum: false
  recoup.event-store.compaction: never
  recoup.event-store.fencing: false
  recoup.replay.graph-check: false
  recoup.recovery.log-resets: false
  recoup.recovery.trim: all
  recoup.recovery.wait: fixed
  recoup.partitions.release-recovered: false
  recoup.worker.recovery-enabled: false
job:
  jar: 200 mb
  stages:
    - {name: s0, duration: {uniform: {from: 40 s, to: 150 s}}, output: 1 mb, parallelism: 2}
    - {name: s1, duration: {uniform: {from: 10 s, to: 90 s}}, output: 1 mb, parallelism: 3, inputs: [{from: s0, exchange: all-to-all}]}
    - {name: s2, duration: {uniform: {from: 10 s, to: 150 s}}, output: 1 mb, parallelism: 8, inputs: [{from: s1, exchange: pointwise}], coordinator: {batch-snapshot: true, state: 1 kb}}
faults: [{at: 161.3 s, kill: master}, {at: 217.2 s, terminate: worker, target: 0}, {at: 229.2 s, terminate: worker, target: each}, {at: 307.2 s, kill: master}]
seed: 453322
stop-at: 2 d
engine:
  clean-up-failures: 5%
  payload: 30 kb
  snapshot-time: 12 s
  timer-delay: 300 ms
  batches-failures: true
expect: {findings: [T10, W4]}
