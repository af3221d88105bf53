# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 8.49 s. Simulated without faults: 8.1 s.
version: 1
name: distinct
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///redacted
  high-availability.zookeeper.client.session-timeout: 6 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 128
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 10 kb
  taskmanager.load-balance.mode: NONE
storage: posix  # one host
cluster:
  workers: 1
  slots: 4
  deploy: 0 s  # included in the durations
job:
  publish: 3 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 10
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 10
        assignment: fixed
      duration: {values: [1503 ms, 1478 ms, 1061 ms, 1051 ms, 135 ms, 150 ms, 126 ms, 106 ms,
        60 ms, 75 ms]}
      variation: 8%
      run-variation: 24%
      output: {values: [5715 b, 5625 b, 4920 b, 4897 b, [6, 3328 b]]}
    - name: reduce
      parallelism: auto  # assumed as in line 23
      recorded-parallelism: 5
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [6574 ms, 6131 ms, 5644 ms, 6083 ms, 542 ms]}
      variation: 8%
      run-variation: 8%
      output: 605 b
    - name: sink
      parallelism: auto  # assumed as in line 23
      recorded-parallelism: 5
      forward: true
      max-parallelism: 128
      commits: true
      inputs:
        - {from: reduce, exchange: pointwise}
      duration: {values: [27 ms, 33 ms, 22 ms, 32 ms, 24 ms]}
      variation: 8%
      run-variation: 90%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
