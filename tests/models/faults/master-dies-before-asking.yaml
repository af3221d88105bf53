# SPDX-License-Identifier: GPL-3.0-or-later
# A TaskManager finds the second master before it notices the loss of the first. The second master
# dies before it asks for the partitions.
version: 1
name: master-dies-before-asking
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-1.20
preset: kubernetes-standby
cluster: {workers: 1, slots: 1}
master: {start: 0 s}
network: {latency: 1 s}
job: {jar: 200 mb, stages: [
  {name: s2, duration: 1 s, parallelism: 1},
  {name: s3, duration: 22 s, parallelism: 1, inputs: [{from: s2}]}]}
faults: [
  {every: 20 s, count: 1, kill: master},
  {at: 43.6 s, kill: master}]
seed: 65844
stop-at: 2 d
