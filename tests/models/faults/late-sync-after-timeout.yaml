# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: late-sync-after-timeout
about: The first record of a master becomes durable after its recovery has timed out.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
storage: {profile: nfs, mkdir: 2 s, list: 2 s, create: 2 s, append: 2 s, flush: 2 s, sync: 2 s, read: 2 s}
job: {stages: [
  {name: s0, duration: 10 s, parallelism: 2, source: {batch-snapshot: false, assignment: fixed}},
  {name: s4, duration: 1 s, parallelism: 1}]}
faults: [
  {at: 1.0 s, freeze: master, for: 1 s},
  {when: {stage: s0, finished: 100%}, kill: master},
  {every: {exponential: {mean: 1 min}}, count: 1, freeze: master, for: 400 s}]
seed: 148131
stop-at: 2 d
