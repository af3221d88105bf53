# SPDX-License-Identifier: GPL-3.0-or-later
#
# 30 subtasks of 1 s one after the other: finish k at k s. The first finish of an incarnation is a
# recovery point, then every finish at least 10 s after the last one: 1, 11, 21 s. The crash at
# 18.5 s finds finishes 1 to 18 on the store (a flush every 100 ms), but those after the last
# recovery point at 11 s are dropped: 7 * 1 s; subtask 19 ran for 0.5 s. START at 28.5 s; 30 - 11 =
# 19 subtasks are left: 47.5 s.
version: 1
base: base.yaml
name: ideal-trim
about: Which finished subtasks are lost with a snapshot pause of 10 s?
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 10 s
  job-event.store.write-buffer.flush-interval: 100 ms
cluster: {workers: 1, slots: 1}
job:
  stages:
    - {name: work, parallelism: 30, duration: 1 s}
faults:
  - {at: 18500 ms, kill: jobmanager}
expect:
  makespan: {equals: 47500000000 ns}
  outage: {equals: 10000000000 ns}
  lost-work: {equals: 7500000000 ns}
  lost-work.not-snapshotted: {equals: 7000000000 ns}
  lost-work.running-at-crash: {equals: 500000000 ns}
  finished-forgotten: {equals: 7}
  tasks-rerun: {equals: 7}
