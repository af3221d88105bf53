# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-heap
about: The snapshots in the event log do not fit into the heap of the new JobManager.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  jobmanager.memory.heap.size: 128m
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 7, duration: 10 s, coordinator: {batch-snapshot: true, state: 16 mb}}
faults:
  - {at: 99%, kill: jobmanager}
expect: {allow: [FAILED, known-issues]}
