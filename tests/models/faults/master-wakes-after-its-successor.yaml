# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: master-wakes-after-its-successor
about: A frozen JobManager gets the last finish of a stage after its successor has crashed.
config: {
  execution.batch.job-recovery.enabled: true,
  job-event.store.write-buffer.flush-interval: 20 s,
  heartbeat.timeout: 3 min}
profile: flink-1.20
preset: standalone-zookeeper
master: {replace: 5 min}
cluster: {workers: 1, slots: 2}
job: {stages: [
  {name: s0, duration: 1 s, parallelism: 2},
  {name: s1, duration: 90 s, parallelism: 1}]}
faults: [
  {when: {stage: s0, finished: 50%}, freeze: master, for: 70 s},
  {at: 49%, power-loss: master}]
stop-at: 2 d
