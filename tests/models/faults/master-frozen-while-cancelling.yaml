# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: master-frozen-while-cancelling
about: A master freezes during a restart, and wakes to the report of an attempt that it cancelled.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay}
profile: flink-1.20
preset: kubernetes-standby
cluster: {workers: 2, slots: 1}
network: {latency: 1 s}
job: {stages: [
  {name: s0, duration: 2 s, parallelism: 5}]}
faults: [
  {when: {stage: s0, finished: 50%}, restart: job},
  {when: {stage: s0, finished: 50%}, freeze: jobmanager}]
stop-at: 2 d
