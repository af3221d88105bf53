# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: partitioned-master-fills-read-claim
about: A master is not judged by records that its predecessor wrote after the file was read.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s}
profile: hardened
cluster: {workers: 1, slots: 1}
storage: {profile: nfs, bandwidth: "10 kb/s"}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 7, source: {batch-snapshot: true}, coordinator: {state: 100 kb}},
  {name: s2, duration: 45 s, parallelism: 2, inputs: [{from: s0}]}]}
faults: [
  {at: 82.5 s, kill: master},
  {on: store.list, nth: 2, partition: master, for: 100 s}]
stop-at: 2 d
