# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: power-loss-takes-snapshot
about: A power loss destroys the snapshot of a source, but not the finish that it covers.
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-1.20
cluster: {workers: 3, slots: 1}
storage: {profile: posix}
job: {stages: [
  {name: s1, duration: 15 s, parallelism: 1},
  {name: s2, duration: 1 s, parallelism: 3},
  {name: s3, duration: 200 s, parallelism: 4, inputs: [{from: s2}]},
  {name: s4, duration: 2 s, parallelism: 3, source: {batch-snapshot: true}}]}
faults: [
  {when: {stage: s4, finished: 50%}, power-loss: master}]
seed: 99057
stop-at: 2 d
