# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 1 min 17 s. Simulated without faults: 1 min 16 s.
version: 1
name: blobs
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config-file: 'blobs-config.yaml'
storage: posix  # one host
cluster:
  workers: 3
  slots: 2
  deploy: 0 s  # included in the durations
job:
  publish: 6 ms
  stages:
    - name: source  # vertex cbc357cc
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 20
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 48
        split-state: 101 b
        assignment: fixed
      duration: {values: [22466 ms, 22305 ms, 21230 ms, 21322 ms, 22640 ms, 22168 ms, 171 ms,
        147 ms, 98 ms, 144 ms, 130 ms, 119 ms, 135 ms, 132 ms, 133 ms, 295 ms, 232 ms,
        123 ms, 120 ms, 400 ms]}
      variation: 8%
      run-variation: 8%
      output: {values: [20270302 b, 19659718 b, 19796296 b, 17723524 b, 19478953 b, 20177911 b,
        [14, 520 b]]}
    - name: stage  # vertex 9dd63673
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 20
      inputs:
        - {from: source, exchange: all-to-all}
      reading: 50%  # assumed: a keyed operator has read its inputs after half of its time
      duration: {values: [5678 ms, 5974 ms, 5384 ms, 6600 ms, 5051 ms, 6720 ms, 4620 ms, 5076 ms,
        3886 ms, 4291 ms, 4950 ms, 4968 ms, 5456 ms, 4182 ms, 5002 ms, 5054 ms, 4925 ms,
        5194 ms, 2962 ms, 2391 ms]}
      variation: 8%
      run-variation: 9%
      output: {values: [5901493 b, 5981833 b, 5768932 b, 5688592 b, 5797051 b, 5764915 b,
        5736796 b, 5921578 b, 5861323 b, 5652439 b, 5789017 b, 5829187 b, 5893459 b,
        6054139 b, 5776966 b, 6026020 b, 5805085 b, 5957731 b, 5845255 b, 6062173 b]}
    - name: stage-2  # vertex 1a936cb4
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 20
      inputs:
        - {from: stage, exchange: all-to-all}
      reading: 50%  # assumed as in line 35
      duration: {values: [3431 ms, 7512 ms, 4262 ms, 6744 ms, 5820 ms, 9424 ms, 9273 ms, 3041 ms,
        3515 ms, 3969 ms, 1923 ms, 6498 ms, 4656 ms, 6785 ms, 6605 ms, 5408 ms, 3501 ms,
        3825 ms, 2054 ms, 1992 ms]}
      variation: 8%
      run-variation: 9%
      output: {values: [2647723 b, 5250739 b, 3961282 b, 6439771 b, 5282875 b, 10280023 b,
        11774347 b, 3941197 b, 5110144 b, 5122195 b, 1422538 b, 7881874 b, 5206552 b,
        7865806 b, 7677007 b, 5447572 b, 6459856 b, 7757347 b, 2450890 b, 5134246 b]}
    - name: stage-3  # vertex aa0083b9
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 20
      inputs:
        - {from: stage-2, exchange: all-to-all}
      reading: 50%  # assumed as in line 35
      duration: {values: [4782 ms, 4664 ms, 4568 ms, 5223 ms, 4713 ms, 5158 ms, 4758 ms, 4255 ms,
        4783 ms, 4539 ms, 5316 ms, 5406 ms, 4327 ms, 4119 ms, 4648 ms, 4639 ms, 4805 ms,
        5095 ms, 3751 ms, 3619 ms]}
      variation: 8%
      run-variation: 9%
      output: {values: [47281 b, 42991 b, 40549 b, 47743 b, 56191 b, 37744 b, 52000 b, 49030 b,
        46720 b, 48502 b, 54409 b, 51175 b, 51340 b, 50581 b, 51769 b, 55135 b, 47083 b,
        53386 b, 43156 b, 45631 b]}
    - name: map  # vertex e6fce90f
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 1
      inputs:
        - {from: stage-3, exchange: all-to-all}
      duration: 397 ms
      run-variation: 48%
      output: 521 b
    - name: sink  # vertex 94ce3739
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 1
      forward: true
      max-parallelism: 20
      commits: true
      inputs:
        - {from: map, exchange: pointwise}
      duration: 65 ms
      run-variation: 90%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
