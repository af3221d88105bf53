# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: compaction-resumes-at-the-deadline
about: A compaction that waited for late snapshots adds records long after the last event.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s}
profile: hardened
cluster: {workers: 5, slots: 2}
job: {stages: [
  {name: s0, duration: {uniform: {from: 40 s, to: 150 s}}, parallelism: 8},
  {name: s1, duration: {uniform: {from: 10 s, to: 150 s}}, parallelism: 12, inputs: [{from: s0, exchange: pointwise}]},
  {name: s2, duration: {uniform: {from: 10 s, to: 90 s}}, parallelism: 12, inputs: [{from: s1, exchange: pointwise}]},
  {name: s3, duration: {uniform: {from: 40 s, to: 90 s}}, parallelism: 12}]}
faults: []
seed: 960298
stop-at: 2 d
engine: {audit: true, payload: 65 kb, snapshot-time: 15 s, timer-delay: 15 s, allocation-failures: 40%}
