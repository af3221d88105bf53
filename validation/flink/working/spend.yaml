# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 54.1 s. Simulated without faults: 54 s.
version: 1
name: spend
about: What does a JobManager crash cost this recorded job?
profile: flink-2.3
config-file: 'spend-config.yaml'
storage: posix  # one host
cluster:
  workers: 2
  slots: 3
  deploy: 0 s  # included in the durations
job:
  publish: 27 ms
  stages:
    - name: source  # vertex bc764cd8
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 18
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 24
        split-state: 117 b
        assignment: fixed
      duration: {values: [10393 ms, 10381 ms, 10457 ms, 8848 ms, 8609 ms, 8729 ms, 204 ms,
        149 ms, 94 ms, 107 ms, 102 ms, 84 ms, 112 ms, 82 ms, 101 ms, 86 ms, 98 ms,
        101 ms]}
      variation: 8%
      run-variation: 9%
      output: {values: [61133188 b, 61049934 b, 61370209 b, 60945242 b, 61033669 b, 61135012 b,
        [12, 468 b]]}
    - name: source-2  # vertex feca28af
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 8
      source:
        connector: filesystem  # assumed as in line 20
        splits: 8
        split-state: 117 b
        assignment: fixed
      duration: {values: [2980 ms, 1676 ms, 2923 ms, 1536 ms, 1388 ms, 1377 ms, 174 ms, 130 ms]}
      variation: 8%
      run-variation: 13%
      output: {values: [15056718 b, 7528593 b, 15056718 b, [3, 7528593 b], [2, 468 b]]}
    - name: source-3  # vertex 605b35e4
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 4
      source:
        connector: filesystem  # assumed as in line 20
        splits: 4
        split-state: 117 b
        assignment: fixed
      duration: {values: [1026 ms, 147 ms, 140 ms, 94 ms]}
      variation: 8%
      run-variation: 39%
      output: {values: [12009908 b, [3, 468 b]]}
    - name: hash-join  # vertex ab8dba6d
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 18
      inputs:
        - {from: source, exchange: all-to-all}
        - {from: source-2, exchange: all-to-all}
      duration: {values: [7652 ms, 7578 ms, 7767 ms, 7581 ms, 7813 ms, 7752 ms, 3753 ms, 3586 ms,
        3615 ms, 3909 ms, 3860 ms, 3740 ms, 3035 ms, 3027 ms, 2940 ms, 3250 ms, 3215 ms,
        3212 ms]}
      variation: 8%
      run-variation: 8%
      output: {values: [22219214 b, 22245471 b, 22107894 b, 22338762 b, 22224296 b, 22207961 b,
        22257813 b, 22191021 b, 22042554 b, 22330413 b, 22134756 b, 22111403 b, 22065786 b,
        22336463 b, 22180494 b, 22152785 b, 21987136 b, 22146856 b]}
    - name: sort  # vertex 57e23fd6
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 18
      inputs:
        - {from: hash-join, exchange: all-to-all}
      notices-loss-late: true
      duration: {values: [5176 ms, 5222 ms, 5538 ms, 5558 ms, 5062 ms, 5499 ms, 2609 ms, 2762 ms,
        2633 ms, 2869 ms, 3053 ms, 3075 ms, 2415 ms, 2276 ms, 2267 ms, 2649 ms, 2671 ms,
        2700 ms]}
      variation: 8%
      run-variation: 9%
      output: {values: [18059443 b, 18185543 b, 17651364 b, 17470944 b, 17808989 b, 17590836 b,
        18084178 b, 18047900 b, 17741186 b, 17222042 b, 17881448 b, 17977381 b, 17830620 b,
        17416624 b, 17721883 b, 17534479 b, 17492381 b, 18369261 b]}
    - name: hash-join-2  # vertex 5fe536ca
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 18
      inputs:
        - {from: sort, exchange: all-to-all}
        - {from: source-3, exchange: all-to-all}
      duration: {values: [7195 ms, 7334 ms, 6806 ms, 6889 ms, 7147 ms, 7079 ms, 3660 ms, 3686 ms,
        3654 ms, 3230 ms, 3266 ms, 3395 ms, 3232 ms, 3105 ms, 3214 ms, 3180 ms, 2971 ms,
        3118 ms]}
      variation: 8%
      run-variation: 8%
      output: {values: [613380 b, 615640 b, 615301 b, 614849 b, 614171 b, 616318 b, 615979 b,
        615188 b, [2, 615527 b], 614962 b, 615866 b, 613041 b, 615188 b, 614736 b,
        614171 b, 615866 b, 615301 b]}
    - name: sort-2  # vertex b2eef8ed
      parallelism: auto  # assumed as in line 17
      recorded-parallelism: 6
      inputs:
        - {from: hash-join-2, exchange: all-to-all}
      notices-loss-late: true
      duration: {values: [[2, 554 ms], 622 ms, 596 ms, 550 ms, 612 ms]}
      variation: 8%
      run-variation: 26%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
