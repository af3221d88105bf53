# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: claim-close-fails-checkpoint-cut
about: An unused file number must not read as a gap before an incomplete checkpoint.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s1, duration: 60 s, parallelism: 2}]}
faults: [
  {on: store.close, fail: ETIMEDOUT},
  {on: store.mkdir, fail: EACCES, count: 20},
  {on: store.flush, nth: 2, kill: master}]
stop-at: 2 d
