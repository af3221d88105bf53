# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 4 min. Simulated without faults: 4 min 3 s.
version: 1
name: small-sensors-1
about: What does a JobManager crash cost this recorded job?
profile: flink-2.3
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///redacted
  execution.batch.adaptive.auto-parallelism.enabled: false
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 5
  parallelism.default: 18
  taskmanager.load-balance.mode: NONE
cluster:
  workers: 2
  slots: 3
  deploy: 0 s  # included in the durations
job:
  stages:
    - name: source
      parallelism: 18
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 90
        split-state: 152 b
        assignment: fixed
      duration: {values: [16956 ms, 16760 ms, 16728 ms, 16864 ms, 16978 ms, 16808 ms, 379 ms,
        363 ms, 284 ms, 232 ms, 274 ms, 231 ms, 204 ms, 229 ms, 180 ms, 196 ms, 164 ms,
        145 ms]}
      variation: 8%
      run-variation: 6%
      output: {values: [8732 b, 8840 b, 8774 b, 8812 b, 8742 b, 8868 b, [12, 468 b]]}
    - name: stage
      parallelism: 18
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [11917 ms, 11624 ms, 11744 ms, 11712 ms, 11765 ms, 11790 ms, 11412 ms,
        11596 ms, 11603 ms, 11506 ms, 11529 ms, 11381 ms, 11321 ms, 11616 ms, 11626 ms,
        11657 ms, 11705 ms, 11814 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [3287 b, [4, 3264 b], 3261 b, [3, 3241 b], [2, 3220 b], [2, 3204 b],
        [2, 3225 b], [2, 3246 b], 3267 b]}
    - name: map
      parallelism: 18
      inputs:
        - {from: stage, exchange: all-to-all}
      duration: {values: [16649 ms, 11026 ms, 10756 ms, 12284 ms, 13525 ms, 12321 ms, 10509 ms,
        8213 ms, 9434 ms, 13225 ms, 7654 ms, 10646 ms, 12507 ms, 7833 ms, 12810 ms,
        8782 ms, 10727 ms, 11381 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [1553 b, 1175 b, 1149 b, 1259 b, 1341 b, 1261 b, 1156 b, 1006 b, 1092 b,
        1342 b, 971 b, 1173 b, 1302 b, 985 b, 1324 b, 1048 b, 1175 b, 1211 b]}
    - name: map-2
      parallelism: 18
      inputs:
        - {from: map, exchange: all-to-all}
      duration: {values: [26418 ms, 17280 ms, 16789 ms, 19380 ms, 21511 ms, 19532 ms, 16537 ms,
        13090 ms, 15139 ms, 21085 ms, 12159 ms, 17309 ms, 20133 ms, 12785 ms, 20744 ms,
        14346 ms, 17063 ms, 18042 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [1553 b, 1175 b, 1149 b, 1259 b, 1341 b, 1261 b, 1156 b, 1006 b, 1092 b,
        1342 b, 971 b, 1173 b, 1302 b, 985 b, 1324 b, 1048 b, 1175 b, 1211 b]}
    - name: map-3
      parallelism: 18
      inputs:
        - {from: map-2, exchange: all-to-all}
      duration: {values: [36739 ms, 24150 ms, 23853 ms, 27363 ms, 30252 ms, 27409 ms, 23218 ms,
        18307 ms, 21109 ms, 29544 ms, 16935 ms, 23885 ms, 28121 ms, 17587 ms, 28816 ms,
        19692 ms, 23936 ms, 25286 ms]}
      variation: 8%
      run-variation: 4%
      output: 616 b
    - name: sink
      parallelism: 18
      commits: true
      inputs:
        - {from: map-3, exchange: pointwise}
      duration: {values: [88 ms, 37 ms, 26 ms, 28 ms, 46 ms, 47 ms, 66 ms, 89 ms, 68 ms, 55 ms,
        63 ms, 70 ms, 21 ms, 23 ms, 24 ms, 21 ms, 26 ms, 30 ms]}
      variation: 8%
      run-variation: 90%
      output: 0 b
  variation: 6%  # of whole runs, around the mean of 3 records
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
