# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: checkpoint-before-replayed-state
about: Logging resumes while lack of memory still delays the replayed state.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
preset: kubernetes-standby
cluster: {workers: 2, slots: 2}
job: {jar: 200 mb, stages: [
  {name: s0, duration: 3 s, parallelism: 1},
  {name: s1, duration: {lognormal: {median: 30 s, sigma: 0.6}}, parallelism: 13, inputs: [{from: s0}]}]}
faults: [
  {at: 29%, fail: ENOSPC, for: 3 s},
  {every: {exponential: {mean: 1 min}}, count: 1, kill: master},
  {on: store.flush, nth: 3, kill: master}]
seed: 595033
stop-at: 2 d
engine: {audit: true, timer-delay: 2 s, allocation-failures: 40%}
