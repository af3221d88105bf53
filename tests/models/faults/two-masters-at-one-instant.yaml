# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: two-masters-at-one-instant
about: A TaskManager reports to a JobManager and, at the same instant, to its successor.
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-2.0
ha: {detect: 2 s}
cluster: {workers: 2, slots: 1}
master: {restart: 0 s, replace: 30 s, start: 0 s}
network: {latency: 0 s}
storage: {profile: ideal}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2},
  {name: s2, duration: 1 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {during: wait-workers, nth: 2, drain: jobmanager},
  {at: {uniform: {from: 0%, to: 100%}}, node-loss: jobmanager}]
seed: 544753
stop-at: 2 d
