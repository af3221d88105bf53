# SPDX-License-Identifier: GPL-3.0-or-later
#
# Job and cluster of a recorded run; scenarios/tpcds/README.md describes the derivation.
# Source: Spark event log nds_q88_photon_db_13_3 of NVIDIA/spark-rapids-tools (Apache-2.0),
# query 88 of NDS (derived from TPC-DS): 26 stages, 3472 tasks, measured 248.7 s.
version: 1
name: q88
profile: flink-1.20
preset: yarn-zookeeper
storage: hdfs
cluster:
  workers: 2
  slots: 8
  deploy: 0 s  # the measured task times contain it
job:
  stages:
    - name: stage-38
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 6743 ms
      output: 7239 b
    - name: stage-31
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 6738 ms
      output: 7239 b
    - name: stage-37
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 4334 ms
      output: 7239 b
    - name: stage-36
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 4334 ms
      output: 7239 b
    - name: stage-35
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 4332 ms
      output: 7719 b
    - name: stage-34
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 6729 ms
      output: 699 b
    - name: stage-33
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 6729 ms
      output: 7239 b
    - name: stage-32
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 6725 ms
      output: 7239 b
    - name: stage-40
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 4327 ms
      output: 7239 b
    - name: stage-39
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 4322 ms
      output: 7239 b
    - name: stage-52
      parallelism: 431
      source: {splits: 431, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-40, exchange: all-to-all}
      duration: {quantiles: [[0, 918 ms], [0.05, 1477 ms], [0.25, 1660 ms], [0.5, 1773 ms], [0.75, 1892 ms], [0.9, 1994 ms], [0.95, 2070 ms], [0.99, 2221 ms], [1, 2321 ms]]}
      output: 44 b
    - name: stage-56
      parallelism: 431
      source: {splits: 431, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-31, exchange: all-to-all}
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
      duration: {quantiles: [[0, 589 ms], [0.05, 1116 ms], [0.25, 1348 ms], [0.5, 1448 ms], [0.75, 1563 ms], [0.9, 1671 ms], [0.95, 1717 ms], [0.99, 1784 ms], [1, 1899 ms]]}
      output: 44 b
    - name: stage-48
      parallelism: 432
      source: {splits: 432, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-39, exchange: all-to-all}
      duration: {quantiles: [[0, 329 ms], [0.05, 818 ms], [0.25, 881 ms], [0.5, 937 ms], [0.75, 990 ms], [0.9, 1054 ms], [0.95, 1109 ms], [0.99, 1257 ms], [1, 1369 ms]]}
      output: 44 b
    - name: stage-50
      parallelism: 431
      source: {splits: 431, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-32, exchange: all-to-all}
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
      duration: {quantiles: [[0, 365 ms], [0.05, 785 ms], [0.25, 885 ms], [0.5, 934 ms], [0.75, 984 ms], [0.9, 1026 ms], [0.95, 1091 ms], [0.99, 1218 ms], [1, 1403 ms]]}
      output: 44 b
    - name: stage-46
      parallelism: 433
      source: {splits: 433, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-38, exchange: all-to-all}
      duration: {quantiles: [[0, 339 ms], [0.05, 776 ms], [0.25, 861 ms], [0.5, 956 ms], [0.75, 1046 ms], [0.9, 1160 ms], [0.95, 1226 ms], [0.99, 1381 ms], [1, 1448 ms]]}
      output: 44 b
    - name: stage-44
      parallelism: 433
      source: {splits: 433, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-33, exchange: all-to-all}
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
      duration: {quantiles: [[0, 391 ms], [0.05, 784 ms], [0.25, 906 ms], [0.5, 1015 ms], [0.75, 1119 ms], [0.9, 1226 ms], [0.95, 1379 ms], [0.99, 2643 ms], [1, 3323 ms]]}
      output: 44 b
    - name: stage-54
      parallelism: 432
      source: {splits: 432, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-36, exchange: all-to-all}
      duration: {quantiles: [[0, 499 ms], [0.05, 749 ms], [0.25, 824 ms], [0.5, 883 ms], [0.75, 924 ms], [0.9, 975 ms], [0.95, 1005 ms], [0.99, 1073 ms], [1, 1133 ms]]}
      output: 44 b
    - name: stage-58
      parallelism: 431
      source: {splits: 431, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-37, exchange: all-to-all}
      duration: {quantiles: [[0, 333 ms], [0.05, 755 ms], [0.25, 840 ms], [0.5, 882 ms], [0.75, 912 ms], [0.9, 941 ms], [0.95, 950 ms], [0.99, 989 ms], [1, 1032 ms]]}
      output: 44 b
    - name: stage-61
      parallelism: 1
      inputs:
        - {from: stage-52, exchange: all-to-all}
      duration: 266 ms
      output: 44 b
    - name: stage-64
      parallelism: 1
      inputs:
        - {from: stage-48, exchange: all-to-all}
      duration: 267 ms
      output: 44 b
    - name: stage-67
      parallelism: 1
      inputs:
        - {from: stage-50, exchange: all-to-all}
      duration: 386 ms
      output: 44 b
    - name: stage-70
      parallelism: 1
      inputs:
        - {from: stage-46, exchange: all-to-all}
      duration: 384 ms
      output: 44 b
    - name: stage-73
      parallelism: 1
      inputs:
        - {from: stage-44, exchange: all-to-all}
      duration: 136 ms
      output: 44 b
    - name: stage-76
      parallelism: 1
      inputs:
        - {from: stage-54, exchange: all-to-all}
      duration: 340 ms
      output: 44 b
    - name: stage-81
      parallelism: 1
      inputs:
        - {from: stage-58, exchange: all-to-all}
      duration: 54 ms
      output: 44 b
    - name: stage-107
      parallelism: 1
      inputs:
        - {from: stage-56, exchange: all-to-all}
        - {from: stage-61, exchange: all-to-all}
        - {from: stage-64, exchange: all-to-all}
        - {from: stage-67, exchange: all-to-all}
        - {from: stage-70, exchange: all-to-all}
        - {from: stage-73, exchange: all-to-all}
        - {from: stage-76, exchange: all-to-all}
        - {from: stage-81, exchange: all-to-all}
      duration: 1022 ms
      output: 0 b
