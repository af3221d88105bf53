# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: deposed-master-repeats-flush
about: A partitioned JobManager repeats a failed flush, and its successor rejects the log.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  job-event.store.write-buffer.size: 4 kb
cluster: {workers: 1, slots: 2}
job:
  stages:
    - {name: s0, duration: 1 s, parallelism: 2}
    - {name: s1, duration: 1 s, parallelism: 8}
    - {name: s2, duration: 1 s, parallelism: 1}
faults:
  - {on: store.flush, nth: 10, fail: ETIMEDOUT}
  - {when: {stage: s1, finished: 100%}, partition: master, for: 1 s}
stop-at: 2 d
