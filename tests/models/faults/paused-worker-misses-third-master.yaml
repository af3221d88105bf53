# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: paused-worker-misses-third-master
about: A TaskManager pauses during two failovers. It registers with the present leader afterwards.
profile: hardened
config:
  execution.batch.job-recovery.enabled: true
  cluster.registration.initial-timeout: 2 min
  cluster.registration.max-timeout: 2 min
job: {stages: [{name: scan, parallelism: 4, duration: 1 min}]}
cluster: {workers: 1, slots: 2, reconnect: 30 s}
master: {standby: true, start: 1 s}
ha: {detect: 5 s}
faults:
  - {at: 20 s, kill: jobmanager}
  - {at: 30 s, freeze: taskmanager, for: 60 s}
  - {at: 35 s, kill: jobmanager}
expect: {outcome: finished, delay: {at-most: 3 min}}
