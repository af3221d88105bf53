# SPDX-License-Identifier: GPL-3.0-or-later
# The second master cannot read the log and receives SIGTERM while it deletes the log.
version: 1
name: stopped-master-completes-wipe
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-1.20
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1},
  {name: s2, duration: 1 s, parallelism: 1},
  {name: s3, duration: 1 s, parallelism: 1}]}
faults: [
  {when: {stage: s2, finished: 100%}, power-loss: master},
  {on: store.read, fail: ENOSPC},
  {on: store.remove, terminate: master}]
stop-at: 2 d
