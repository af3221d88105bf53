# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: no-memory-for-postponed-point
about: A rejected finish must not move the timer of a postponed recovery point.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 5 s}
profile: hardened
cluster: {workers: 8, slots: 1}
storage: {profile: gcs}
job: {stages: [
  {name: s0, duration: 60 s, parallelism: 65},
  {name: s1, duration: 1 s, parallelism: 33, coordinator: {batch-snapshot: true}},
  {name: s2, duration: 5 s, parallelism: 32}]}
faults: []
seed: 971779
stop-at: 2 d
engine: {payload: 1 kb, snapshot-time: {exponential: {mean: 8 s}}, allocation-failures: 40%}
