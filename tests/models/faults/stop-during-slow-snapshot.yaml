# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: stop-during-slow-snapshot
about: A stop gives up a snapshot on which a later recovery point relies.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s}
profile: flink-1.20
preset: standalone-zookeeper
cluster: {workers: 3, slots: 2}
job: {stages: [
  {name: s0, duration: {uniform: {from: 0 s, to: 30 s}}, parallelism: 3, source: {batch-snapshot: true}},
  {name: s2, duration: 10 s, parallelism: 1, source: {batch-snapshot: true}},
  {name: s3, duration: 60 s, parallelism: 1},
  {name: s4, duration: 1 s, parallelism: 1, source: {batch-snapshot: true}}]}
faults: [
  {at: 57.8 s, power-loss: master},
  {at: 139.2 s, restart: zookeeper}]
seed: 567092
stop-at: 2 d
engine: {snapshot-time: {mixture: [[0.8, 0 s], [0.2, 2 min]]}}
