# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-leaves-hole
about: A power loss takes the finish of a producer and leaves that of its consumer.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s}
profile: flink-1.20
cluster: {workers: 1, slots: 1}
storage: {profile: posix}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1},
  {name: s1, duration: 0 s, parallelism: 2, inputs: [{from: s0}]},
  {name: s2, duration: 90 s, parallelism: 1}]}
faults: [
  {every: 90 s, count: 2, power-loss: master}]
stop-at: 2 d
expect: {outcome: failed, findings: [S2, T10], allow: [known-issues]}
