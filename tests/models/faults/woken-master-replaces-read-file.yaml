# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: woken-master-replaces-read-file
about: A frozen JobManager wakes and replaces an event file that its successor has just read.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: exponential-delay}
profile: flink-1.20
preset: standalone-zookeeper
cluster: {workers: 1, slots: 2, restart: 1 min}
storage: {profile: s3}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 10 s, sigma: 0.6}}, parallelism: 6},
  {name: s1, duration: {uniform: {from: 0 s, to: 90 s}}, parallelism: 5, inputs: [{from: s0}]}]}
faults: [
  {at: 45%, freeze: master, for: 180 s},
  {at: 200 s, kill: master},
  {at: 201 s, kill: worker}]
seed: 141
stop-at: 2 d
