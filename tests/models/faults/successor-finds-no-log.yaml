# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: successor-finds-no-log
about: A master that finds no log must still have its predecessor's partitions released.
config: {execution.batch.job-recovery.enabled: true, restart-strategy.type: exponential-delay}
profile: hardened
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1},
  {name: s1, duration: 10 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {at: 5 s, kill: master},
  {on: store.create, fail: ETIMEDOUT, count: 20}]
stop-at: 2 d
