# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: reader-starts-after-its-reset
about: A reader that is being cancelled gets no splits.
config: {
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 1, slots: 1}
network: {latency: 1 s}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2, source: {batch-snapshot: false, assignment: fixed}}]}
faults: [
  {when: {stage: s0, finished: 50%}, restart: job}]
stop-at: 2 d
