# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-damages-second-copy
about: Only the first copy of the leading records of a file survives, and the log goes on from it.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
preset: yarn-zookeeper
cluster: {workers: 1, slots: 2}
storage: {profile: posix}
job: {stages: [
  {name: s1, duration: 1 s, parallelism: 1},
  {name: s2, duration: 22 s, parallelism: 13}]}
faults: [
  {on: store.sync, fail: EACCES, count: 20},
  {when: {stage: s2, finished: 50%}, kill: master},
  {at: 113.5 s, power-loss: master},
  {at: 26%, freeze: master, for: 45 s}]
stop-at: 2 d
