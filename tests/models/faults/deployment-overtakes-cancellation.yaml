# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: deployment-overtakes-cancellation
about: A subtask starts after its input was reset, because its cancellation is still in transit.
config: {
  jobmanager.partition.release-during-job-execution: false,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000000}
profile: flink-1.20
cluster: {workers: 2, slots: 1, reconnect: 35 s}
network: {latency: 1 s}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2},
  {name: s1, duration: 30 s, parallelism: 1, inputs: [{from: s0}]},
  {name: s2, duration: 15 s, parallelism: 1, inputs: [{from: s0}]},
  {name: s4, duration: 1 s, parallelism: 1, inputs: [{from: s1}]}]}
faults: [
  {at: 39%, kill: worker}]
seed: 265523
stop-at: 2 d
