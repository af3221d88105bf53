# SPDX-License-Identifier: GPL-3.0-or-later
#
# An event is 3337 bytes here, as in Flink, so a buffer of n * 3337 b holds n of them.
version: 1
name: poisson-buffer
about: Subtasks finish as a Poisson process at 100 per second. How many are in a write buffer of size n at a crash?
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 0 s
job:
  stages:
    - {name: stream, parallelism: 1600, duration: {exponential: {mean: 10 ms}}}
cluster: {workers: 1, slots: 1, deploy: 0 s, restart: never}
master: {start: 0 s, standby: true}
ha: {detect: 1 s}
storage: ideal
network: {latency: 0 s}
faults:
  - {at: {uniform: {from: 4 s, to: 8 s}}, kill: jobmanager}
stop-at: 9500 ms
expect:
  state: TIMEOUT
