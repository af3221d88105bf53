# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: late-report-of-superseded-attempt
about: A partition is reported late, after a newer attempt of its subtask has finished and was lost.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000}
profile: hardened
cluster: {workers: 2, slots: 2}
job: {stages: [
  {name: s0, duration: 60 s, parallelism: 2},
  {name: s1, duration: 1 s, parallelism: 3},
  {name: s3, duration: 400 s, parallelism: 1, inputs: [{from: s1}, {from: s0}]}]}
faults: [
  {at: 62.8 s, freeze: worker, for: 200 s},
  {at: 51%, terminate: worker},
  {at: 162.1 s, terminate: master}]
seed: 370323
stop-at: 2 d
