# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: late-report-after-global-failure
about: A global failure ends the adoption of late partitions.
config: {
  execution.batch.job-recovery.enabled: true,
  heartbeat.timeout: 20 s,
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12,
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 1, slots: 2, reconnect: 35 s}
master: {restart: 30 s}
storage: {profile: gcs}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 3 s, sigma: 0.6}}, parallelism: auto, source: {batch-snapshot: true, splits: 20}},
  {name: s1, duration: 2 s, parallelism: 1, inputs: [{from: s0}]}]}
faults: [
  {when: {stage: s0, finished: 50%}, kill: master},
  {every: {exponential: {mean: 1 min}}, count: 1, restart: job},
  {at: 104.5 s, kill: master}]
seed: 665079
stop-at: 2 d
