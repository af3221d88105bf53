# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 10.4 s. Simulated without faults: 9.4 s.
version: 1
name: copy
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
  publish: 1 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 10
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; if not, a crash delays the job by up to 30 s less
        splits: 10
        assignment: fixed
      duration: {values: [6685 ms, 9859 ms, 6692 ms, 9935 ms, 74 ms, 73 ms, 86 ms, 70 ms, 61 ms,
        82 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [[4, 593 b], [6, 68 b]]}
    - name: sink
      parallelism: auto  # assumed as in line 23
      recorded-parallelism: 10
      forward: true
      max-parallelism: 128
      commits: true
      inputs:
        - {from: source, exchange: pointwise}
      duration: {values: [61 ms, 45 ms, 70 ms, 48 ms, 50 ms, 158 ms, 73 ms, 167 ms, 57 ms,
        31 ms]}
      variation: 8%
      run-variation: 5%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
