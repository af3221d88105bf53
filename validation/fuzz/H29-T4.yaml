# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: H29-T4
about: "Invariant T4 is violated: s1[0]: an input was taken back or made again while attempt 6 ran."
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay}
profile: flink-1.20
preset: yarn-zookeeper
storage: s3
cluster: {workers: 2, slots: 1}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2, source: {batch-snapshot: false}},
  {name: s1, duration: 60 s, parallelism: 2, inputs: [{from: s0, exchange: pointwise}]}]}
faults: [
  {at: 87.5 s, kill: master},
  {on: store.append, kill: master}]
stop-at: 2 d
expect: {state: FINISHED, findings: [W3, T4, T10]}
