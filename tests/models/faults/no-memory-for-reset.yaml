# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: no-memory-for-reset
about: The list of files cannot grow when a reset is logged.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 5 s,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000000}
profile: hardened
cluster: {workers: 1, slots: 2}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 13},
  {name: s1, duration: 15 s, parallelism: 2, inputs: [{from: s0}]},
  {name: s2, duration: 0 s, parallelism: 1, source: {batch-snapshot: true}},
  {name: s3, duration: 1 s, parallelism: 3}]}
faults: [
  {every: 20 s, count: 3, kill: worker}]
seed: 323283
stop-at: 2 d
engine: {allocation-failures: 40%}
