# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: late-file-listed-after-replay
about: A file that a master lists only after its replay is not part of the log that it replayed.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
storage: {profile: s3, create: 2 s, append: 2 s, flush: 2 s, close: 2 s}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1}]}
faults: [
  {on: store.flush, fail: ETIMEDOUT, count: 4},
  {on: store.list, partition: master}]
stop-at: 2 d
