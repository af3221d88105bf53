# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: skipped-file-name
about: Without exclusive creation, a failed close leaves a real gap.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 1, slots: 1}
storage: {profile: gcs, capacity: 300 b}
job: {stages: [
  {name: s1, duration: 1 s, parallelism: 2}]}
faults: [
  {on: store.append, nth: 3, fail: ETIMEDOUT},
  {at: 75%, terminate: master}]
stop-at: 2 d
engine: {distrusts-storage: true}
expect: {state: FAILED}
