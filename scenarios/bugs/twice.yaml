# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-twice
about: The second recovery keeps a subtask that the first one had reset.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 3, duration: 10 s, source: {batch-snapshot: false, assignment: fixed}}
faults:
  - {at: 22 s, kill: jobmanager}
  - {at: 39 s, kill: jobmanager}
expect: {allow: [known-issues]}
