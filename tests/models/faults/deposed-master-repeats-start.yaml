# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: deposed-master-repeats-start
about: A deposed JobManager and its successor both log the start of a stage.
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  job-event.store.write-buffer.size: 64 b
  restart-strategy.type: fixed-delay
cluster: {workers: 1, slots: 1}
job:
  stages:
    - {name: s0, duration: 12 s, parallelism: 1}
    - {name: s1, duration: 1 s, parallelism: 1}
faults:
  - {on: store.close, nth: 2, terminate: jobmanager}
  - {at: 47%, freeze: jobmanager, for: 50 s}
