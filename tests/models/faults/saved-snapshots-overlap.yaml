# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: saved-snapshots-overlap
about: The count of uncovered finishes must fall although a saved snapshot is always on its way.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.snapshot.min-pause: 0 s}
profile: hardened
cluster: {workers: 2, slots: 4}
job: {stages: [
  {name: s0, duration: {uniform: {from: 1 s, to: 90 s}}, parallelism: 20, coordinator: {batch-snapshot: true, snapshot-failures: 100%}},
  {name: s1, duration: {uniform: {from: 1 s, to: 90 s}}, parallelism: 20, coordinator: {batch-snapshot: true, state: 17 kb}},
  {name: s2, duration: {uniform: {from: 1 s, to: 90 s}}, parallelism: 2, coordinator: {}}]}
faults: []
seed: 99317
stop-at: 2 d
engine: {audit: true, snapshot-time: 25 s, queue-limit: 20 kb}
