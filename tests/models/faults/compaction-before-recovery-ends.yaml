# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: compaction-before-recovery-ends
about: A master removes the files that it replayed while it still waits for TaskManagers.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
storage: {profile: nfs}
job: {stages: [
  {name: s0, duration: 30 s, parallelism: 1},
  {name: s3, duration: 1 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {when: {stage: s0, finished: 50%}, terminate: master},
  {on: store.sync, nth: 3, fail: ENOSPC, count: 20},
  {at: 140.7 s, partition: master}]
stop-at: 2 d
