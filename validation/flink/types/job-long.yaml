# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 15 min 14 s. Simulated without faults: 15 min 24 s.
version: 1
name: job-long
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config-file: 'flink-now.yaml'
storage: posix  # one host
cluster:
  workers: 3
  slots: 2
  deploy: 0 s  # included in the durations
job:
  stages:
    - name: source  # vertex cbc357cc
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 6
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 12
        assignment: fixed
      duration: {values: [180718 ms, 140683 ms, 160724 ms, 170742 ms, 210779 ms, 190667 ms]}
      variation: 8%
      run-variation: 5%
      output: 11803068 b
    - name: stage  # vertex 9dd63673
      parallelism: 18
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [90433 ms, 130364 ms, 80518 ms, 150716 ms, 110659 ms, 100552 ms, 120140 ms,
        80132 ms, 140244 ms, 90217 ms, 110273 ms, 130242 ms, 100191 ms, 150297 ms,
        80375 ms, 120274 ms, 90217 ms, 110138 ms]}
      variation: 8%
      run-variation: 5%
      output: 3934512 b
    - name: stage-2  # vertex 1a936cb4
      parallelism: 12
      inputs:
        - {from: stage, exchange: all-to-all}
      duration: {values: [130416 ms, 170477 ms, 120469 ms, 180446 ms, 150532 ms, 140437 ms,
        160190 ms, 120123 ms, 170071 ms, 130189 ms, 150171 ms, 140150 ms]}
      variation: 8%
      run-variation: 5%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
