# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: file-replaced-between-reads
about: A deposed JobManager replaces a file while its successor reads a record.
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-1.20
preset: kubernetes-standby
cluster: {workers: 1, slots: 1}
storage: {profile: s3, read: 2 s}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 3 s, sigma: 0.6}}, parallelism: 6}]}
faults: [
  {at: 42%, freeze: master, for: 35 s},
  {at: 84%, partition: master, heals-after: 15 s}]
seed: 71431
stop-at: 2 d
engine: {payload: 30 kb, read-size: 4 kb}
