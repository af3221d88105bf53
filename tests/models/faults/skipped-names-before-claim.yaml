# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: skipped-names-before-claim
about: Without exclusive creation, failed claims and an unfinished checkpoint leave a gap.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 1}]}
faults: [
  {during: checkpoint, drain: master},
  {on: store.create, fail: EACCES, count: 4}]
stop-at: 2 d
engine: {open-timeout: 1 s, distrusts-storage: true}
expect: {state: FAILED}
