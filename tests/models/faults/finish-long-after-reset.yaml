# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: finish-long-after-reset
about: A finish that was reset needs no snapshot, so the time of the next one starts with it.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s1, duration: 300 s, parallelism: 2, coordinator: {batch-snapshot: true, state: 32741 b}}]}
faults: [
  {when: {stage: s1, finished: 50%}, restart: job}]
stop-at: 2 d
engine: {audit: true, record-limit: 32 kb}
