# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: claim-close-fails
about: Failed listings and a failed close on an object store must not leave a gap in the log.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay}
profile: hardened
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s0, duration: 10 s, parallelism: 13}]}
faults: [
  {on: store.close, nth: 2, fail: ENOSPC},
  {every: 90 s, count: 2, terminate: master},
  {on: store.list, fail: EIO, count: 20}]
stop-at: 2 d
