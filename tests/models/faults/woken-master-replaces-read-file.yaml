# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: woken-master-replaces-read-file
about: A frozen JobManager wakes and replaces an event file that its successor has just read.
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-1.20
preset: standalone-zookeeper
cluster: {workers: 1, slots: 2}
storage: {profile: s3}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 10 s, sigma: 0.6}}, parallelism: 6},
  {name: s1, duration: {uniform: {from: 0 s, to: 90 s}}, parallelism: 5, inputs: [{from: s0}]}]}
faults: [
  {at: 17.2 s, freeze: master},
  {every: 90 s, count: 3, partition: master, heals-after: 30 s},
  {at: 68%, kill: master},
  {at: 18.5 s, freeze: master},
  {every: {exponential: {mean: 1 min}}, count: 3, freeze: master, for: 400 s}]
seed: 260693
stop-at: 2 d
