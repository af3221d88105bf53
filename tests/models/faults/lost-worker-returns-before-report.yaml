# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: lost-worker-returns-before-report
about: A TaskManager reports, is lost in a pause, and registers again just before the wait ends.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.previous-worker.recovery.timeout: 2 min,
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12}
profile: hardened
preset: kubernetes-standby
ha: {detect: 2 s}
cluster: {workers: 2, slots: 1}
master: {start: 8 s}
network: {latency: 1 s}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2},
  {name: s3, duration: 2 s, parallelism: auto},
  {name: s4, duration: 3 s, parallelism: 5, inputs: [{from: s0}]}]}
faults: [
  {at: 32.0 s, drain: master},
  {at: 88.3 s, freeze: worker, for: 70 s}]
seed: 38675
stop-at: 2 d
