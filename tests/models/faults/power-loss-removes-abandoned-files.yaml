# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-removes-abandoned-files
about: A power loss removes some of the files that a master abandoned after errors, which leaves a gap.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
storage: {profile: posix}
job: {stages: [
  {name: s2, duration: 12 s, parallelism: 5}]}
faults: [
  {on: store.list, fail: ENOSPC, count: 20},
  {at: 79.5 s, power-loss: master}]
stop-at: 2 d
