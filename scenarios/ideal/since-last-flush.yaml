# SPDX-License-Identifier: GPL-3.0-or-later
#
# 20 subtasks of 700 ms one after the other: finish k at 0.7 k s. With min-pause 0 every finish is a
# recovery point, so only the flush decides. Flushes at 0, 5, 10 s: finishes up to 9.8 s (k = 14) are
# durable at the crash at 12 s. Finishes 15, 16, 17 (10.5, 11.2, 11.9 s) were buffered: 3 * 0.7 =
# 2.1 s lost; subtask 18 ran since 11.9 s: 0.1 s lost. START at 22 s; nobody reads the output, so
# nobody is waited for; 6 subtasks are left: 22 + 4.2 = 26.2 s.
version: 1
base: base.yaml
name: ideal-since-last-flush
about: Are exactly the subtasks that finished after the last flush lost?
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  job-event.store.write-buffer.flush-interval: 5 s
cluster: {workers: 1, slots: 1}
job:
  stages:
    - {name: work, parallelism: 20, duration: 700 ms}
faults:
  - {at: 12 s, kill: jobmanager}
expect:
  makespan: {equals: 26200000000 ns}
  outage: {equals: 10000000000 ns}
  lost-work: {equals: 2200000000 ns}
  lost-work.not-recorded: {equals: 2100000000 ns}
  lost-work.running-at-crash: {equals: 100000000 ns}
  finished-forgotten: {equals: 3}
  tasks-rerun: {equals: 3}
