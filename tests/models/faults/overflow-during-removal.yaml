# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: overflow-during-removal
about: Logging resumes after the queue has overflowed during a removal.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 2}
storage: {profile: nfs, list: 2 s, create: 2 s, append: 2 s, flush: 2 s, sync: 2 s, remove: 2 s}
job: {stages: [
  {name: s0, duration: 10 s, parallelism: 1},
  {name: s1, duration: 30 s, parallelism: 4, inputs: [{from: s0}]},
  {name: s4, duration: 60 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: []
stop-at: 2 d
engine: {payload: 3 kb, queue-limit: 2 kb}
