# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: H35-W1
about: "Invariant W1 is violated: worker 0 drops 1 output that master 2 counts on; the first is attempt 0 of s0[0]."
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-1.20
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1},
  {name: s1, duration: 1 s, parallelism: 2, inputs: [{from: s0}]}]}
faults: [
  {when: {stage: s1, finished: 50%}, kill: master}]
stop-at: 2 d
expect: {state: FAILED, findings: [W1]}
