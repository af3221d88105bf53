# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: snapshot-just-too-large
about: A snapshot that a record accepts, but cannot hold, is reported once.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 2}
storage: {profile: nfs, append: {uniform: {from: 0 s, to: 300 ms}}, flush: {uniform: {from: 0 s, to: 300 ms}}, sync: {uniform: {from: 0 s, to: 300 ms}}}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 5},
  {name: s1, duration: {uniform: {from: 0 s, to: 3 s}}, parallelism: 1, coordinator: {batch-snapshot: true, state: 32741 b}},
  {name: s2, duration: 3 s, parallelism: 1}]}
faults: []
seed: 457272
stop-at: 2 d
engine: {audit: true, record-limit: 32 kb}
