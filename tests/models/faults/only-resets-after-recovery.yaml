# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: only-resets-after-recovery
about: The second JobManager records only resets, and the third restores a subtask that the second had reset.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000}
profile: flink-1.20
preset: standalone-zookeeper
cluster: {workers: 2, slots: 2}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2},
  {name: s2, duration: {uniform: {from: 0 s, to: 90 s}}, parallelism: 3, inputs: [{from: s0}]}]}
faults: [
  {when: {stage: s0, finished: 100%}, partition: master, heals-after: 45 s},
  {at: 71%, kill: worker},
  {at: 73.2 s, partition: master}]
stop-at: 2 d
expect: {outcome: failed}
