# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: consumers-adopted-after-late-report
about: Consumers are adopted after a late report, and count as recovered when partitions are released.
profile: hardened
preset: kubernetes-standby
cluster: {workers: 2, slots: 1, restart: 10 s, asked: once, reconnect: {uniform: {from: 0 s, to: 1 min}}}
master: {restart: 0 s, replace: 30 s}
storage: {profile: ideal}
config:
  recoup.event-store.on-error: stop
  recoup.event-store.sync: never
  recoup.event-store.checksum: false
  recoup.event-store.framing: three-writes
  recoup.event-store.fencing: false
  recoup.snapshot.timeout: 0 ms
  recoup.replay.on-damage: wipe
  recoup.replay.on-gap: end-of-log
  recoup.replay.graph-check: false
  recoup.recovery.log-resets: false
  recoup.recovery.liveness-checks: false
  recoup.partitions.release-recovered: false
  recoup.worker.retention-timer: one-shot
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000000
  taskmanager.slot.timeout: 1 ms
  heartbeat.rpc-failure-threshold: -1
job:
  jar: 200 mb
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 30 s}}, output: 1 mb, parallelism: auto, source: {batch-snapshot: true, splits: 7, assignment: fixed}, rerun: fresh}
    - {name: s1, duration: {lognormal: {median: 30 s, sigma: 0.6}}, output: 1 mb, parallelism: 3, inputs: [{from: s0, exchange: all-to-all}], rerun: fresh}
    - {name: s2, duration: {uniform: {from: 0 s, to: 90 s}}, output: 20 mb, parallelism: 3, inputs: [{from: s1, exchange: all-to-all}], reading: 1 s}
    - {name: s3, duration: 400 s, output: 20 mb, parallelism: 1, inputs: [{from: s2, exchange: all-to-all}]}
    - {name: s4, duration: 10 s, output: 1 mb, parallelism: 13, source: {batch-snapshot: true, splits: 7, assignment: fixed}, rerun: fresh, reading: 1 s}
faults: [
  {at: 35%, kill: master},
  {when: {stage: s0, finished: 50%}, kill: master},
  {at: 166.1 s, kill: master}]
seed: 360883
stop-at: 2 d
