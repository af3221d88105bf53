# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 1 min 34 s. Simulated without faults: 1 min 34 s.
version: 1
name: job-main
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config-file: 'flink-now.yaml'
storage: posix  # one host
cluster:
  workers: 3
  slots: 2
  deploy: 0 s  # included in the durations
job:
  publish: 12 ms
  stages:
    - name: source  # vertex cbc357cc
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 6
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 12
        assignment: fixed
      duration: {values: [16615 ms, 20549 ms, 13608 ms, 16582 ms, 19443 ms, 21392 ms]}
      variation: 8%
      run-variation: 5%
      output: 11803068 b
    - name: stage  # vertex 9dd63673
      parallelism: 18
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [9291 ms, 13204 ms, 8417 ms, 15323 ms, 11394 ms, 10314 ms, 11932 ms,
        8035 ms, 14174 ms, 9152 ms, 11090 ms, 13154 ms, 10134 ms, 15134 ms, 7990 ms,
        12101 ms, 9129 ms, 11191 ms]}
      variation: 8%
      run-variation: 5%
      output: 3934512 b
    - name: stage-2  # vertex 1a936cb4
      parallelism: 12
      inputs:
        - {from: stage, exchange: all-to-all}
      duration: {values: [13252 ms, 17218 ms, 12323 ms, 18304 ms, 15273 ms, 14383 ms, 16189 ms,
        12262 ms, 17163 ms, 13173 ms, 15170 ms, 14198 ms]}
      variation: 8%
      run-variation: 5%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
