# SPDX-License-Identifier: GPL-3.0-or-later
#
# Job and cluster of a recorded run; scenarios/tpcds/README.md describes the derivation.
# Source: Spark event log nds_q72_dataproc_2_2 of NVIDIA/spark-rapids-tools (Apache-2.0),
# query 72 of NDS (derived from TPC-DS): 18 stages, 1441 tasks, measured 70.2 s.
version: 1
name: q72
profile: flink-1.20
preset: yarn-zookeeper
storage: hdfs
cluster:
  workers: 8
  slots: 16
  deploy: 0 s  # the measured task times contain it
job:
  stages:
    - name: stage-31
      parallelism: 2
      source: {splits: 2, split-state: 200 b, connector: filesystem}
      duration: {quantiles: [[0, 1289 ms], [0.05, 1316 ms], [0.25, 1424 ms], [0.5, 1558 ms], [0.75, 1692 ms], [0.9, 1773 ms], [0.95, 1800 ms], [0.99, 1822 ms], [1, 1827 ms]]}
      output: {quantiles: [[0, 5198 b], [0.05, 57404 b], [0.25, 266230 b], [0.5, 527262 b], [0.75, 788294 b], [0.9, 944913 b], [0.95, 997120 b], [0.99, 1038885 b], [1, 1049326 b]]}
    - name: stage-32
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 1445 ms
      output: 42369 b
    - name: stage-33
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 1222 ms
      output: 0 b
    - name: stage-34
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 1277 ms
      output: 0 b
    - name: stage-35
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 1213 ms
      output: 0 b
    - name: stage-36
      parallelism: 2
      source: {splits: 2, split-state: 200 b, connector: filesystem}
      duration: {quantiles: [[0, 1023 ms], [0.05, 1050 ms], [0.25, 1159 ms], [0.5, 1296 ms], [0.75, 1432 ms], [0.9, 1514 ms], [0.95, 1541 ms], [0.99, 1563 ms], [1, 1568 ms]]}
      output: 0 b
    - name: stage-37
      parallelism: 9
      source: {splits: 9, split-state: 200 b, connector: filesystem}
      duration: {quantiles: [[0, 994 ms], [0.05, 1039 ms], [0.25, 1052 ms], [0.5, 1052 ms], [0.75, 1100 ms], [0.9, 1554 ms], [0.95, 1880 ms], [0.99, 2141 ms], [1, 2164 ms]]}
      output: 0 b
    - name: stage-38
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 1285 ms
      output: 0 b
    - name: stage-39
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 1152 ms
      output: 0 b
    - name: stage-40
      parallelism: 1
      source: {splits: 1, split-state: 200 b, connector: filesystem}
      duration: 1201 ms
      output: 0 b
    - name: stage-42
      parallelism: 1
      inputs:
        - {from: stage-32, exchange: all-to-all}
      duration: 451 ms
      output: 0 b
    - name: stage-44
      parallelism: 1
      inputs:
        - {from: stage-31, exchange: all-to-all}
      duration: 197 ms
      output: 0 b
    - name: stage-45
      parallelism: 580
      source: {splits: 580, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-33, exchange: all-to-all}
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-36, exchange: all-to-all}
        - {from: stage-37, exchange: all-to-all}
        - {from: stage-38, exchange: all-to-all}
        - {from: stage-39, exchange: all-to-all}
        - {from: stage-40, exchange: all-to-all}
        - {from: stage-42, exchange: all-to-all}
        - {from: stage-44, exchange: all-to-all}
      duration: {quantiles: [[0, 582 ms], [0.05, 737 ms], [0.25, 887 ms], [0.5, 1054 ms], [0.75, 1451 ms], [0.9, 2894 ms], [0.95, 3305 ms], [0.99, 4168 ms], [1, 4173 ms]]}
      output: {quantiles: [[0, 1121834 b], [0.05, 1178920 b], [0.25, 1407440 b], [0.5, 1459893 b], [0.75, 1912236 b], [0.9, 1937030 b], [0.95, 1951953 b], [0.99, 1970984 b], [1, 1985914 b]]}
    - name: stage-46
      parallelism: 131
      source: {splits: 131, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-33, exchange: all-to-all}
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-36, exchange: all-to-all}
        - {from: stage-37, exchange: all-to-all}
        - {from: stage-38, exchange: all-to-all}
        - {from: stage-39, exchange: all-to-all}
        - {from: stage-40, exchange: all-to-all}
        - {from: stage-42, exchange: all-to-all}
        - {from: stage-44, exchange: all-to-all}
      duration: {quantiles: [[0, 3396 ms], [0.05, 4612 ms], [0.25, 4965 ms], [0.5, 5279 ms], [0.75, 5641 ms], [0.9, 5841 ms], [0.95, 5958 ms], [0.99, 6172 ms], [1, 6179 ms]]}
      output: {quantiles: [[0, 40945679 b], [0.05, 82594136 b], [0.25, 82610945 b], [0.5, 82630899 b], [0.75, 82649678 b], [0.9, 82666138 b], [0.95, 82676034 b], [0.99, 83340170 b], [1, 84718522 b]]}
    - name: stage-47
      parallelism: 324
      source: {splits: 324, split-state: 200 b, connector: filesystem}
      inputs:
        - {from: stage-33, exchange: all-to-all}
        - {from: stage-34, exchange: all-to-all}
        - {from: stage-35, exchange: all-to-all}
        - {from: stage-36, exchange: all-to-all}
        - {from: stage-37, exchange: all-to-all}
        - {from: stage-38, exchange: all-to-all}
        - {from: stage-39, exchange: all-to-all}
        - {from: stage-40, exchange: all-to-all}
        - {from: stage-42, exchange: all-to-all}
        - {from: stage-44, exchange: all-to-all}
      duration: {quantiles: [[0, 521 ms], [0.05, 2683 ms], [0.25, 2974 ms], [0.5, 3259 ms], [0.75, 3768 ms], [0.9, 4410 ms], [0.95, 5175 ms], [0.99, 5801 ms], [1, 6220 ms]]}
      output: {quantiles: [[0, 3550 b], [0.05, 12445124 b], [0.25, 13446891 b], [0.5, 14030205 b], [0.75, 15155677 b], [0.9, 15991857 b], [0.95, 16341350 b], [0.99, 16725178 b], [1, 16725178 b]]}
    - name: stage-50
      parallelism: 128
      inputs:
        - {from: stage-45, exchange: all-to-all}
        - {from: stage-46, exchange: all-to-all}
      duration: {quantiles: [[0, 23304 ms], [0.05, 25346 ms], [0.25, 27924 ms], [0.5, 29616 ms], [0.75, 31163 ms], [0.9, 32258 ms], [0.95, 33381 ms], [0.99, 34837 ms], [1, 35100 ms]]}
      output: {quantiles: [[0, 12888654 b], [0.05, 13205374 b], [0.25, 13667784 b], [0.5, 13898373 b], [0.75, 14246944 b], [0.9, 14474648 b], [0.95, 14562389 b], [0.99, 14788738 b], [1, 15002738 b]]}
    - name: stage-55
      parallelism: 128
      inputs:
        - {from: stage-47, exchange: all-to-all}
        - {from: stage-50, exchange: all-to-all}
      duration: {quantiles: [[0, 9594 ms], [0.05, 9738 ms], [0.25, 10035 ms], [0.5, 10270 ms], [0.75, 10673 ms], [0.9, 11450 ms], [0.95, 11537 ms], [0.99, 11547 ms], [1, 11574 ms]]}
      output: {quantiles: [[0, 20774530 b], [0.05, 20826510 b], [0.25, 20898025 b], [0.5, 20932777 b], [0.75, 20977454 b], [0.9, 21035658 b], [0.95, 21070889 b], [0.99, 21122911 b], [1, 21139277 b]]}
    - name: stage-61
      parallelism: 128
      inputs:
        - {from: stage-55, exchange: all-to-all}
      duration: {quantiles: [[0, 809 ms], [0.05, 841 ms], [0.25, 883 ms], [0.5, 953 ms], [0.75, 1022 ms], [0.9, 1037 ms], [0.95, 1058 ms], [0.99, 1068 ms], [1, 1077 ms]]}
      output: 0 b
