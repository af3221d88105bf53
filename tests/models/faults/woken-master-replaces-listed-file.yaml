# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: woken-master-replaces-listed-file
about: A frozen JobManager wakes and replaces an event file after its successor has listed it.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12}
profile: flink-1.20
preset: kubernetes-standby
cluster: {workers: 2, slots: 3}
job: {stages: [
  {name: s0, duration: 30 s, parallelism: auto},
  {name: s1, duration: {lognormal: {median: 10 s, sigma: 0.6}}, parallelism: 1}]}
faults: [
  {at: 20%, freeze: master, for: 70 s},
  {at: 70.75 s, partition: master, heals-after: 28.55 s}]
seed: 302312
stop-at: 2 d
