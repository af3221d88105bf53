# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 4 min 16 s. Simulated without faults: 4 min 18 s.
version: 1
name: small-tolls-2
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///redacted
  execution.batch.adaptive.auto-parallelism.max-parallelism: 18
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 128 b
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 3
  restart-strategy.fixed-delay.delay: 10 s
  taskmanager.load-balance.mode: NONE
cluster:
  workers: 2
  slots: 3
  deploy: 0 s  # included in the durations
job:
  publish: 34 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 18
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; if not, a crash delays the job by up to 3.9 s more
        splits: 90
        split-state: 152 b
        assignment: fixed
      duration: {values: [26273 ms, 26366 ms, 25914 ms, 26182 ms, 26375 ms, 26205 ms, 533 ms,
        259 ms, 456 ms, 368 ms, 324 ms, 592 ms, 204 ms, 230 ms, 156 ms, 186 ms, 206 ms,
        454 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [[6, 21258 b], [12, 468 b]]}
    - name: source-2
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 18
      source:
        connector: filesystem  # assumed as in line 28
        splits: 90
        split-state: 152 b
        assignment: fixed
      duration: {values: [13513 ms, 13397 ms, 13166 ms, 13081 ms, 13484 ms, 13184 ms, 102 ms,
        86 ms, 76 ms, 100 ms, 139 ms, 271 ms, 220 ms, 222 ms, 303 ms, 267 ms, 187 ms,
        168 ms]}
      variation: 8%
      run-variation: 8%
      output: {values: [6864 b, 6987 b, 6905 b, 6864 b, 7028 b, 6905 b, [12, 468 b]]}
    - name: hash-join
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 18
      inputs:
        - {from: source, exchange: all-to-all}
        - {from: source-2, exchange: all-to-all}
      duration: {values: [23664 ms, 22832 ms, 27123 ms, 21889 ms, 17962 ms, 23696 ms, 25086 ms,
        22667 ms, 22753 ms, 25815 ms, 22712 ms, 22181 ms, 29177 ms, 20044 ms, 24344 ms,
        25656 ms, 19491 ms, 28730 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [2118 b, 2019 b, 2316 b, 1986 b, 1722 b, 2085 b, 2283 b, 2151 b, 2118 b,
        2250 b, 2085 b, 2052 b, 2613 b, 1887 b, 2250 b, 2349 b, 1920 b, 2580 b]}
    - name: hash-aggregate
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 18
      inputs:
        - {from: hash-join, exchange: all-to-all}
      duration: {values: [17865 ms, 14908 ms, 17953 ms, 14279 ms, 10699 ms, 14287 ms, 19253 ms,
        15779 ms, 19982 ms, 15095 ms, 13858 ms, 11452 ms, 20461 ms, 13271 ms, 12656 ms,
        16263 ms, 15675 ms, 24072 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [1425 b, 1260 b, 1425 b, 1227 b, 1029 b, 1227 b, 1524 b, 1326 b, 1557 b,
        1293 b, 1227 b, 1095 b, 1590 b, 1194 b, 1161 b, 1359 b, 1326 b, 1788 b]}
    - name: hash-aggregate-2
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 18
      inputs:
        - {from: hash-aggregate, exchange: all-to-all}
      duration: {values: [23483 ms, 19529 ms, 23540 ms, 18688 ms, 13905 ms, 18673 ms, 25726 ms,
        20916 ms, 26537 ms, 20135 ms, 18493 ms, 15295 ms, 27340 ms, 17783 ms, 16930 ms,
        21763 ms, 20905 ms, 32153 ms]}
      variation: 8%
      run-variation: 4%
      output: 0 b
  variation: 6%  # of whole runs, around the mean of 3 records
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
