# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: early-report-before-empty-log
about: A TaskManager that is asked again at the same instant repeats its report.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
network: {latency: 0 s}
storage: {profile: hdfs, read: 0 s, capacity: 300 b}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1},
  {name: s1, duration: 1 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {when: {stage: s0, finished: 100%}, kill: master}]
stop-at: 2 d
engine: {early-reports: true}
