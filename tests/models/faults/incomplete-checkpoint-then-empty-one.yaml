# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: incomplete-checkpoint-then-empty-one
about: The finishes in a checkpoint that was never completed do not count when the next JobManager completes its own.
config: {
  execution.batch.job-recovery.enabled: true,
  job-event.store.write-buffer.size: 64 b}
profile: hardened
cluster: {workers: 1, slots: 1}
storage: {profile: posix, append: 2 s, flush: 2 s}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1},
  {name: s1, duration: 1 s, parallelism: 1},
  {name: s2, duration: 1 s, parallelism: 4},
  {name: s3, duration: 60 s, parallelism: 1}]}
faults: [
  {at: 56%, kill: master},
  {on: store.sync, fail: EACCES, count: 5},
  {at: 122.6 s, kill: master}]
stop-at: 2 d
