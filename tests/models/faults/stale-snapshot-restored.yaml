# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: stale-snapshot-restored
about: Subtasks finish again after a recovery, and the next recovery restores an older snapshot.
seed: 1
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - name: scan
      parallelism: 4
      duration: {uniform: {from: 10 s, to: 30 s}}
      rerun: fresh
      source: {splits: 12, batch-snapshot: true}
    - {name: sum, parallelism: 1, duration: 5 min, inputs: [{from: scan}]}
cluster: {workers: 4, slots: 1, restart: 10 s}
faults:
  - {at: 60 s, kill: master}
  - {at: 61 s, kill: worker, target: 0}
  - {at: 61 s, kill: worker, target: 1}
  - {at: 4 min, kill: master}
  - {at: 241 s, kill: worker, target: 0}
expect:
  findings: [R1, T10]
  allow: [known-issues, wrong-output]
