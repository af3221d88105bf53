# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 12.1 s. Simulated without faults: 11.6 s.
version: 1
name: merge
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
      recorded-parallelism: 5
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 10
        assignment: fixed
      duration: {values: [225 ms, 239 ms, 204 ms, 220 ms, 128 ms]}
      variation: 8%
      run-variation: 58%
      output: {values: [4123 b, 4829 b, 4103 b, 4124 b, 3328 b]}
    - name: source-2
      parallelism: auto  # assumed as in line 23
      recorded-parallelism: 5
      source:
        connector: filesystem  # assumed as in line 26
        splits: 10
        assignment: fixed
      duration: {values: [195 ms, 185 ms, 178 ms, 87 ms, 104 ms]}
      variation: 8%
      run-variation: 76%
      output: {values: [4919 b, 4921 b, 4122 b, [2, 3328 b]]}
    - name: map
      parallelism: auto  # assumed as in line 23
      recorded-parallelism: 5
      inputs:
        - {from: source, exchange: all-to-all}
        - {from: source-2, exchange: all-to-all}
      duration: {values: [4827 ms, 3820 ms, 4886 ms, 4875 ms, 512 ms]}
      variation: 8%
      run-variation: 8%
      output: {values: [2881 b, 2445 b, 2047 b, 2941 b, 911 b]}
    - name: map-2
      parallelism: auto  # assumed as in line 23
      recorded-parallelism: 2
      inputs:
        - {from: map, exchange: pointwise}
      duration: {values: [6288 ms, 6132 ms]}
      variation: 8%
      run-variation: 7%
      output: 596 b
    - name: sink
      parallelism: auto  # assumed as in line 23
      recorded-parallelism: 2
      forward: true
      max-parallelism: 128
      commits: true
      inputs:
        - {from: map-2, exchange: pointwise}
      duration: {values: [22 ms, 23 ms]}
      variation: 8%
      run-variation: 90%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
