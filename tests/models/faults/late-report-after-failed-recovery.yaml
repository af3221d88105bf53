# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: late-report-after-failed-recovery
about: A recovery resets late partitions and then fails, so they are rightly released.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s,
  heartbeat.interval: 1 s,
  heartbeat.timeout: 5 s,
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 1, slots: 1, reconnect: {uniform: {from: 0 s, to: 60 s}}}
storage: {profile: hdfs, block-size: 100 b, capacity: 50 kb}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 6, source: {batch-snapshot: true, splits: 16}},
  {name: s2, duration: 300 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {at: 201.7 s, kill: master},
  {at: 380.8 s, kill: master}]
stop-at: 2 d
