# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: split-missing
about: After two failovers, no finished subtask has read split 19.
profile: flink-1.20
config: {execution.batch.job-recovery.enabled: true}
cluster: {workers: 1, slots: 4}
storage: nfs
job:
  stages:
    - {name: s0, duration: {uniform: {from: 0 s, to: 90 s}}, parallelism: 7,
       source: {batch-snapshot: true, splits: 20, assignment: fixed}}
faults:
  - {at: 13%, node-loss: master}
  - {when: {stage: s0, finished: 50%}, node-loss: master}
seed: 404717
stop-at: 2 d
expect: {state: FINISHED, findings: [R2, T10]}
