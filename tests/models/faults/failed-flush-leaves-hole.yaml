# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: failed-flush-leaves-hole
about: A failed flush drops a record, and the close that follows writes the next one.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay,
  restart-strategy.fixed-delay.attempts: 1000000}
profile: flink-1.20
preset: standalone-zookeeper
cluster: {workers: 2, slots: 2}
storage: {profile: ideal, mkdir: 2 s, list: 2 s, flush: 2 s}
job: {stages: [
  {name: s0, duration: 75 s, parallelism: 1},
  {name: s1, duration: 1 s, parallelism: 3}]}
faults: [
  {at: 34%, restart: zookeeper},
  {on: store.flush, nth: 3, fail: ETIMEDOUT},
  {at: 4.5 s, kill: worker}]
stop-at: 2 d
