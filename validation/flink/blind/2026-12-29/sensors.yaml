# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 10 min 36 s. Simulated without faults: 10 min 48 s.
version: 1
name: sensors-3
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///redacted
  execution.batch.adaptive.auto-parallelism.enabled: false
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 5
  parallelism.default: 56
  taskmanager.load-balance.mode: NONE
cluster:
  workers: 4
  slots: 3
  deploy: 0 s  # included in the durations
job:
  publish: 1 ms
  stages:
    - name: source
      parallelism: 56
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 500
        split-state: 153 b
        assignment: fixed
      duration: {values: [81146 ms, 81151 ms, 80927 ms, 81535 ms, 81473 ms, 79651 ms, 81238 ms,
        79439 ms, 79498 ms, 81255 ms, 81443 ms, 79547 ms, 29 ms, 28 ms, 52 ms, 57 ms,
        82 ms, 114 ms, 110 ms, 168 ms, [2, 77 ms], 212 ms, 96 ms, 80 ms, 112 ms, 105 ms,
        134 ms, 66 ms, 120 ms, 139 ms, 198 ms, 215 ms, 207 ms, 182 ms, 116 ms, 100 ms,
        140 ms, 109 ms, 113 ms, 169 ms, 117 ms, 97 ms, 105 ms, 88 ms, 264 ms, 93 ms,
        84 ms, 79 ms, 51 ms, 89 ms, 106 ms, 133 ms, 139 ms, 71 ms, 95 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [45033 b, 45496 b, 45457 b, 45502 b, 45699 b, 44773 b, 45699 b, 44674 b,
        44594 b, 45459 b, 45337 b, 44509 b, [44, 1456 b]]}
    - name: stage
      parallelism: 56
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [37143 ms, 36593 ms, 36912 ms, 37163 ms, 36748 ms, 37063 ms, 37124 ms,
        36721 ms, 36935 ms, 36964 ms, 36852 ms, 37097 ms, 36533 ms, 36624 ms, 36687 ms,
        36752 ms, 36941 ms, 36818 ms, 36914 ms, 36886 ms, 36907 ms, 36776 ms, 36852 ms,
        36804 ms, 36324 ms, 36296 ms, 36308 ms, 36240 ms, 36230 ms, 36212 ms, 36251 ms,
        36282 ms, 36248 ms, 36262 ms, 36341 ms, 36377 ms, 36165 ms, 36147 ms, 36151 ms,
        36154 ms, 36062 ms, 36061 ms, 36242 ms, 36154 ms, 36158 ms, 36079 ms, 36073 ms,
        36066 ms, 36243 ms, 36318 ms, 36301 ms, 36215 ms, 36228 ms, 36301 ms, 36238 ms,
        36308 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [10828 b, 10849 b, 10828 b, 10829 b, 10803 b, [3, 10805 b], 10808 b,
        10806 b, [2, 10805 b], 10806 b, 10827 b, [2, 10849 b], 10869 b, 10870 b, 10869 b,
        10871 b, 10870 b, 10851 b, 10852 b, 10851 b, 10852 b, 10849 b, 10845 b, 10825 b,
        [4, 10824 b], [2, 10829 b], [2, 10850 b], 10809 b, 10810 b, [2, 10805 b], [2, 10784 b],
        10826 b, 10804 b, 10801 b, [3, 10781 b], 10826 b, 10846 b, 10845 b, [2, 10825 b],
        10846 b, 10827 b, 10850 b]}
    - name: map
      parallelism: 56
      inputs:
        - {from: stage, exchange: all-to-all}
      duration: {values: [51897 ms, 27015 ms, 31371 ms, 47240 ms, 33900 ms, 25205 ms, 35135 ms,
        50350 ms, 28942 ms, 32632 ms, 41024 ms, 34173 ms, 32933 ms, 32640 ms, 54355 ms,
        28319 ms, 32627 ms, 44737 ms, 30454 ms, 30467 ms, 30148 ms, 43169 ms, 33874 ms,
        31065 ms, 43476 ms, 27023 ms, 30764 ms, 33553 ms, 48792 ms, 31421 ms, 25511 ms,
        37326 ms, 30449 ms, 28286 ms, 33906 ms, 42870 ms, 31399 ms, 31725 ms, 46924 ms,
        25814 ms, 26435 ms, 25496 ms, 53133 ms, 29847 ms, 28971 ms, 45987 ms, 30564 ms,
        32346 ms, 31079 ms, 47846 ms, 31754 ms, 26118 ms, 48211 ms, 29231 ms, 30165 ms,
        32007 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [5021 b, 3300 b, 3614 b, 4695 b, 3772 b, 3174 b, 3850 b, 4912 b, 3423 b,
        3689 b, 4266 b, 3794 b, 3725 b, 3710 b, 5210 b, 3414 b, 3719 b, 4545 b, 3551 b,
        3546 b, 3538 b, 4445 b, 3794 b, 3595 b, 4455 b, 3320 b, 3579 b, 3778 b, 4834 b,
        3616 b, 3216 b, 4031 b, 3559 b, 3411 b, 3782 b, 4422 b, 3617 b, 3637 b, 4700 b,
        3236 b, 3277 b, 3221 b, 5131 b, 3517 b, 3454 b, 4628 b, 3559 b, 3693 b, 3606 b,
        4752 b, 3641 b, 3252 b, 4780 b, 3478 b, 3523 b, 3658 b]}
    - name: map-2
      parallelism: 56
      inputs:
        - {from: map, exchange: all-to-all}
      duration: {values: [29202 ms, 19165 ms, 16754 ms, 35701 ms, 24316 ms, 17258 ms, 22320 ms,
        29240 ms, 15303 ms, 18792 ms, 27311 ms, 26809 ms, 19575 ms, 19626 ms, 37596 ms,
        16075 ms, 21569 ms, 26644 ms, 18049 ms, 17572 ms, 21625 ms, 25100 ms, 17560 ms,
        21096 ms, 24577 ms, 17050 ms, 18562 ms, 19078 ms, 29573 ms, 16556 ms, 13554 ms,
        26619 ms, 18095 ms, 12549 ms, 23097 ms, 24559 ms, 19046 ms, 13039 ms, 34589 ms,
        14070 ms, 17051 ms, 15568 ms, 32570 ms, 16548 ms, 21059 ms, 30061 ms, 20046 ms,
        20051 ms, 16044 ms, 25562 ms, 19060 ms, 13564 ms, 31562 ms, 16046 ms, 22554 ms,
        20051 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [2680 b, 2254 b, 2153 b, 2948 b, 2468 b, 2174 b, 2385 b, 2673 b, 2091 b,
        2238 b, 2593 b, 2570 b, 2276 b, 2278 b, 3034 b, 2131 b, 2367 b, 2578 b, 2221 b,
        2193 b, 2361 b, 2514 b, 2194 b, 2339 b, 2491 b, 2173 b, 2239 b, 2248 b, 2701 b,
        2151 b, 2019 b, 2577 b, 2222 b, 1984 b, 2426 b, 2488 b, 2255 b, 1998 b, 2911 b,
        2046 b, 2173 b, 2110 b, 2821 b, 2153 b, 2343 b, 2720 b, 2304 b, 2298 b, 2133 b,
        2521 b, 2259 b, 2024 b, 2788 b, 2130 b, 2400 b, 2297 b]}
    - name: map-3
      parallelism: 56
      inputs:
        - {from: map-2, exchange: all-to-all}
      duration: {values: [23272 ms, 17647 ms, 11438 ms, 23960 ms, 16302 ms, 11447 ms, 19893 ms,
        19179 ms, 12190 ms, 10038 ms, 19189 ms, 19132 ms, 16857 ms, 13373 ms, 21099 ms,
        14172 ms, 14759 ms, 16166 ms, 13356 ms, 14782 ms, 17591 ms, 13360 ms, 12674 ms,
        14055 ms, 17563 ms, 11953 ms, 12659 ms, 9146 ms, 24587 ms, 12677 ms, 9155 ms,
        18974 ms, 11253 ms, 10557 ms, 16860 ms, 16869 ms, 14055 ms, 8454 ms, 26677 ms,
        10563 ms, 11269 ms, 7777 ms, 19711 ms, 9153 ms, 13378 ms, 21774 ms, 16866 ms,
        13359 ms, 11274 ms, 14776 ms, 9870 ms, 9151 ms, 24614 ms, 11255 ms, 16249 ms,
        17565 ms]}
      variation: 8%
      run-variation: 4%
      output: 620 b
    - name: sink
      parallelism: 56
      commits: true
      inputs:
        - {from: map-3, exchange: pointwise}
      duration: {values: [18 ms, 16 ms, 19 ms, [2, 17 ms], 22 ms, 14 ms, 21 ms, 17 ms, 21 ms,
        14 ms, 26 ms, 18 ms, 16 ms, 27 ms, 17 ms, 31 ms, 29 ms, 25 ms, 23 ms, 46 ms,
        29 ms, 40 ms, 44 ms, 49 ms, 53 ms, 29 ms, 40 ms, 30 ms, 25 ms, 38 ms, 19 ms,
        30 ms, 31 ms, 25 ms, 26 ms, 25 ms, 21 ms, 13 ms, 25 ms, 28 ms, 25 ms, 12 ms,
        [2, 32 ms], 19 ms, 16 ms, 14 ms, 19 ms, 14 ms, 35 ms, 18 ms, 16 ms, 13 ms,
        15 ms, 25 ms]}
      variation: 8%
      run-variation: 90%
      output: 0 b
  variation: 6%  # of whole runs, around the mean of 3 records
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
