# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 2 min 36 s. Simulated without faults: 2 min 37 s.
version: 1
name: shipping-3
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///redacted
  execution.batch.adaptive.auto-parallelism.max-parallelism: 16
  taskmanager.load-balance.mode: NONE
cluster:
  workers: 2
  slots: 1
  deploy: 0 s  # included in the durations
job:
  publish: 5 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 16
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 32
        split-state: 152 b
        assignment: fixed
      duration: {values: [62204 ms, 61918 ms, 68 ms, 62 ms, 60 ms, 45 ms, 63 ms, 59 ms, 61 ms,
        60 ms, 54 ms, 51 ms, 57 ms, 56 ms, 52 ms, 57 ms]}
      variation: 8%
      run-variation: 18%
      output: {values: [405425946 b, 405407957 b, [14, 416 b]]}
    - name: source-2
      parallelism: auto  # assumed as in line 21
      recorded-parallelism: 16
      source:
        connector: filesystem  # assumed as in line 24
        splits: 32
        split-state: 152 b
        assignment: fixed
      duration: {values: [6008 ms, 6161 ms, 57 ms, 46 ms, 45 ms, 60 ms, 55 ms, 63 ms, 58 ms,
        59 ms, 54 ms, 58 ms, 44 ms, 69 ms, 54 ms, 60 ms]}
      variation: 8%
      run-variation: 9%
      output: {values: [28828541 b, 32672291 b, [14, 416 b]]}
    - name: source-3
      parallelism: auto  # assumed as in line 21
      recorded-parallelism: 16
      source:
        connector: filesystem  # assumed as in line 24
        splits: 32
        split-state: 152 b
        assignment: fixed
      duration: {values: [898 ms, 824 ms, 43 ms, 44 ms, 36 ms, 43 ms, 46 ms, 47 ms, 39 ms,
        31 ms, 45 ms, 37 ms, 48 ms, 40 ms, 48 ms, 41 ms]}
      variation: 8%
      run-variation: 36%
      output: {values: [3267255 b, 2883577 b, [14, 416 b]]}
    - name: hash-join
      parallelism: auto  # assumed as in line 21
      recorded-parallelism: 16
      inputs:
        - {from: source, exchange: all-to-all}
        - {from: source-2, exchange: all-to-all}
      duration: {values: [8494 ms, 8271 ms, 7487 ms, 8256 ms, 7116 ms, 7951 ms, 8224 ms, 7656 ms,
        7935 ms, 6542 ms, 8485 ms, 8538 ms, 8110 ms, 8996 ms, 8233 ms, 8777 ms]}
      variation: 8%
      run-variation: 10%
      output: {values: [20056121 b, 19913885 b, 19999321 b, 20038317 b, 19994807 b, 20058940 b,
        19982407 b, 19979332 b, 20060018 b, 19963379 b, 20021195 b, 20045650 b, 20100282 b,
        20002224 b, 20002981 b, 20128510 b]}
    - name: sort
      parallelism: auto  # assumed as in line 21
      recorded-parallelism: 16
      inputs:
        - {from: hash-join, exchange: all-to-all}
      notices-loss-late: true
      duration: {values: [2923 ms, 3156 ms, 2080 ms, 1907 ms, 1718 ms, 2755 ms, 1732 ms, 1845 ms,
        3208 ms, 1556 ms, 3037 ms, 2844 ms, 2953 ms, 2993 ms, 2946 ms, 2896 ms]}
      variation: 8%
      run-variation: 20%
      output: {values: [3762821 b, 3793093 b, 3799484 b, 3742551 b, 3805516 b, 3741753 b,
        3806649 b, 3755738 b, 3793929 b, 3850355 b, 3785731 b, 3789623 b, 3754278 b,
        3809728 b, 3812084 b, 3785570 b]}
    - name: hash-join-2
      parallelism: auto  # assumed as in line 21
      recorded-parallelism: 5
      inputs:
        - {from: sort, exchange: all-to-all}
        - {from: source-3, exchange: all-to-all}
      duration: {values: [1856 ms, 2038 ms, 2023 ms, 1433 ms, 583 ms]}
      variation: 8%
      run-variation: 32%
      output: 10391 b
    - name: hash-aggregate
      parallelism: auto  # assumed as in line 21
      recorded-parallelism: 1
      inputs:
        - {from: hash-join-2, exchange: all-to-all}
      duration: 320 ms
      run-variation: 90%
      output: 0 b
  variation: 13%  # of whole runs, around the mean of 3 records
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
