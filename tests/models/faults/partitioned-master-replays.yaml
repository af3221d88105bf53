# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: partitioned-master-replays
about: A JobManager replays and logs after it was cut off, so it contradicts no earlier recovery.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.adaptive.auto-parallelism.max-parallelism: 12,
  restart-strategy.type: fixed-delay}
profile: hardened
preset: kubernetes-standby
ha: {detect: 2 s}
cluster: {workers: 1, slots: 2, reconnect: 35 s}
network: {latency: 1 s}
storage: {profile: nfs}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 90 s, sigma: 0.6}}, parallelism: auto, source: {batch-snapshot: true, assignment: fixed}, rerun: fresh}]}
faults: [
  {at: 88%, partition: master},
  {when: {stage: s0, finished: 50%}, kill: master},
  {on: store.create, nth: 2, fail: EACCES, count: 20},
  {at: 42%, kill: master}]
seed: 750553
stop-at: 2 d
