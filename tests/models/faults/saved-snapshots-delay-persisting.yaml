# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: saved-snapshots-delay-persisting
about: The log must be persisted without a recovery point while large, late snapshots keep arriving.
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
profile: hardened
cluster: {workers: 3, slots: 4}
job:
  stages:
    - name: s0
      duration: {uniform: {from: 1 s, to: 200 s}}
      parallelism: 20
      coordinator: {batch-snapshot: true, state: 513 kb}
    - name: s1
      duration: {uniform: {from: 1 s, to: 90 s}}
      parallelism: 20
      coordinator: {batch-snapshot: true, state: 17 kb}
engine: {audit: true, record-limit: 32 kb, snapshot-time: 25 s}
