# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: H18-L4
about: "Invariant L4 is violated: the job hangs: 0 of 1 stages are initialized, 0 of their subtasks are not finished, nothing runs and workers wait."
config: {
  execution.batch.job-recovery.enabled: true,
  job-event.store.write-buffer.flush-interval: 20 s}
profile: flink-1.20
storage: hdfs
cluster: {workers: 1, slots: 1}
job: {stages: [
  {name: s0, duration: 2 s, parallelism: 13}]}
faults: [
  {at: 16.3 s, kill: master}]
stop-at: 2 d
expect: {state: TIMEOUT, findings: [L4]}
