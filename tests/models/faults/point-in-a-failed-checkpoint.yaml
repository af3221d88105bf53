# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: point-in-a-failed-checkpoint
about: A recovery point is dropped with the checkpoint that was to resume logging.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s}
profile: hardened
cluster: {workers: 6, slots: 1}
storage: {profile: s3, append: {uniform: {from: 0 s, to: 300 ms}}, flush: {uniform: {from: 0 s, to: 300 ms}}}
job: {stages: [
  {name: s0, duration: 10 s, parallelism: 65},
  {name: s1, duration: {uniform: {from: 0 s, to: 1 s}}, parallelism: 130, source: {batch-snapshot: true}},
  {name: s2, duration: 5 s, parallelism: 1}]}
faults: [
  {during: checkpoint, fail: ENOSPC, for: 14 s}]
stop-at: 2 d
engine: {audit: true, payload: 2 kb, snapshot-time: 10 s}
