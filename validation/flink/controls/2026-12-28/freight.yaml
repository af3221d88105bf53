# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 1 min 4 s. Simulated without faults: 1 min 3 s.
version: 1
name: freight
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
preset: kubernetes  # from the cluster's options
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: kubernetes
  high-availability.storageDir: file:///redacted
  execution.batch.adaptive.auto-parallelism.max-parallelism: 64
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 128 b
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 3
  restart-strategy.fixed-delay.delay: 10 s
  taskmanager.load-balance.mode: NONE
cluster:
  workers: 4
  slots: 3
  deploy: 0 s  # included in the durations
job:
  publish: 53 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 64
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 250
        assignment: fixed
      duration: {values: [7733 ms, 7665 ms, 7676 ms, 7788 ms, 7696 ms, 7764 ms, 7655 ms, 7659 ms,
        7829 ms, 7535 ms, 7590 ms, 7579 ms, 567 ms, 553 ms, 447 ms, 549 ms, 461 ms,
        527 ms, 517 ms, 511 ms, 450 ms, 445 ms, 406 ms, 608 ms, 342 ms, 479 ms, 496 ms,
        339 ms, 400 ms, 498 ms, 628 ms, 584 ms, 710 ms, 538 ms, 642 ms, 671 ms, 589 ms,
        665 ms, 560 ms, 678 ms, 452 ms, 503 ms, 550 ms, 440 ms, 439 ms, 425 ms, 528 ms,
        569 ms, 536 ms, 527 ms, 419 ms, 479 ms, 518 ms, 449 ms, 453 ms, 490 ms, 582 ms,
        467 ms, 597 ms, 473 ms, 469 ms, 472 ms, 520 ms, 471 ms]}
      variation: 8%
      output: {values: [16752 b, [2, 16096 b], [3, 14784 b], [2, 15440 b], 16096 b, 14784 b,
        14128 b, 14784 b, [52, 1664 b]]}
    - name: source-2
      parallelism: auto  # assumed as in line 26
      recorded-parallelism: 64
      source:
        connector: filesystem  # assumed as in line 29
        splits: 250
        assignment: fixed
      duration: {values: [13861 ms, 14142 ms, 14179 ms, 14267 ms, 13408 ms, 14095 ms, 13609 ms,
        13860 ms, 13569 ms, 13829 ms, 13048 ms, 13824 ms, 67 ms, 52 ms, 86 ms, 79 ms,
        59 ms, 89 ms, 95 ms, 74 ms, 115 ms, 149 ms, 382 ms, 110 ms, 413 ms, 433 ms,
        140 ms, [2, 392 ms], 418 ms, 363 ms, 388 ms, 413 ms, 293 ms, 335 ms, 268 ms,
        460 ms, 490 ms, 438 ms, 393 ms, 354 ms, 332 ms, 358 ms, 406 ms, 427 ms, 390 ms,
        427 ms, 319 ms, 481 ms, [2, 400 ms], 392 ms, 317 ms, 396 ms, 414 ms, 393 ms,
        380 ms, 387 ms, 340 ms, 356 ms, 325 ms, 295 ms, 227 ms, 191 ms]}
      variation: 8%
      output: {values: [[2, 40736 b], 43904 b, 35456 b, 34400 b, 39680 b, 43904 b, 42848 b,
        40736 b, 38624 b, 40736 b, 41792 b, [52, 1664 b]]}
    - name: calc
      parallelism: auto  # assumed as in line 26
      recorded-parallelism: 64
      inputs:
        - {from: source, exchange: all-to-all}
        - {from: source-2, exchange: all-to-all}
      duration: {values: [4872 ms, 5264 ms, 4882 ms, 4311 ms, 4594 ms, 5073 ms, 4156 ms, 5152 ms,
        4581 ms, 4354 ms, 4586 ms, 4805 ms, 1545 ms, 2201 ms, 2563 ms, 2622 ms, 2254 ms,
        2478 ms, 2605 ms, 2566 ms, 2320 ms, 2187 ms, 2349 ms, 2147 ms, 2118 ms, 2121 ms,
        2080 ms, 2089 ms, 2344 ms, 2148 ms, 2097 ms, 1860 ms, 2315 ms, 2658 ms, 2535 ms,
        2084 ms, 1808 ms, 1910 ms, 2180 ms, 2194 ms, 2006 ms, 2100 ms, 2052 ms, 1960 ms,
        2404 ms, 2013 ms, 2119 ms, 1776 ms, 1884 ms, 2072 ms, 1818 ms, 1826 ms, 2385 ms,
        1916 ms, 1920 ms, 2282 ms, 1942 ms, 1625 ms, 1866 ms, 2054 ms, 2190 ms, 1956 ms,
        2143 ms, 1903 ms]}
      variation: 8%
      output: {values: [3908 b, 4007 b, 3776 b, 3347 b, 3677 b, 3809 b, 3248 b, 4106 b, 3413 b,
        3446 b, 3644 b, 3875 b, 3083 b, 3743 b, 4172 b, 3875 b, [2, 3776 b], 3710 b,
        3776 b, 3479 b, 3545 b, 3611 b, 3545 b, [2, 3776 b], 3743 b, 3710 b, 4007 b,
        3677 b, 3710 b, 3380 b, 3875 b, 4139 b, 4040 b, 3644 b, [2, 3545 b], 3941 b,
        3908 b, 3710 b, 3809 b, 3644 b, 3611 b, 4073 b, 3545 b, 3809 b, 3446 b, 3578 b,
        3776 b, [2, 3479 b], 4073 b, 3611 b, 3479 b, 3941 b, 3644 b, 3347 b, 3512 b,
        3677 b, 3776 b, 3710 b, 3908 b, 3611 b]}
    - name: hash-aggregate
      parallelism: auto  # assumed as in line 26
      recorded-parallelism: 64
      inputs:
        - {from: calc, exchange: all-to-all}
      duration: {values: [2528 ms, 3536 ms, 2609 ms, 2749 ms, 2864 ms, 2877 ms, 2017 ms, 3547 ms,
        3089 ms, 2415 ms, 2737 ms, 2977 ms, 1269 ms, 1873 ms, 2478 ms, 2746 ms, 2117 ms,
        2426 ms, 2153 ms, 1993 ms, 1810 ms, 1721 ms, 1787 ms, 1806 ms, 2972 ms, 2632 ms,
        2375 ms, 2439 ms, 2755 ms, 1748 ms, 2129 ms, 2153 ms, 2597 ms, 2951 ms, 2846 ms,
        1827 ms, 1879 ms, 2040 ms, 2600 ms, 2164 ms, 1809 ms, 2272 ms, 2303 ms, 1781 ms,
        2799 ms, 1748 ms, 2317 ms, 2329 ms, 1743 ms, 1956 ms, 1837 ms, 1544 ms, 2380 ms,
        1765 ms, 2113 ms, 2836 ms, 2345 ms, 1453 ms, 1888 ms, 2190 ms, 1992 ms, 2455 ms,
        2556 ms, 2023 ms]}
      variation: 8%
      output: {values: [2489 b, 2984 b, 2555 b, 2621 b, [2, 2687 b], 2258 b, 3017 b, 2786 b,
        2456 b, 2654 b, 2753 b, 2225 b, 2489 b, 2786 b, 2918 b, 2588 b, 2720 b, 2621 b,
        2555 b, 2489 b, 2423 b, 2456 b, 2489 b, 3017 b, 2819 b, 2687 b, 2720 b, 2819 b,
        2390 b, 2588 b, 2555 b, 2819 b, 2984 b, 2918 b, 2489 b, 2522 b, 2588 b, 2852 b,
        2621 b, 2456 b, 2687 b, 2654 b, 2456 b, 2951 b, 2456 b, 2720 b, 2687 b, 2423 b,
        2555 b, 2456 b, 2324 b, 2720 b, 2456 b, 2621 b, 2951 b, 2720 b, 2324 b, 2489 b,
        2621 b, 2522 b, 2720 b, 2819 b, 2555 b]}
    - name: hash-aggregate-2
      parallelism: auto  # assumed as in line 26
      recorded-parallelism: 64
      inputs:
        - {from: hash-aggregate, exchange: all-to-all}
      duration: {values: [1768 ms, 3142 ms, 2464 ms, 2636 ms, 2637 ms, 1698 ms, 1769 ms, 2218 ms,
        2016 ms, 1204 ms, 1361 ms, 1904 ms, 1111 ms, 1360 ms, 1908 ms, 1902 ms, 1239 ms,
        1900 ms, 959 ms, 1626 ms, 1241 ms, 1094 ms, 1230 ms, 1488 ms, 2005 ms, 1375 ms,
        986 ms, 2420 ms, 1952 ms, 1565 ms, 1669 ms, 876 ms, 1898 ms, 1124 ms, 1232 ms,
        1630 ms, 1346 ms, 1107 ms, 2269 ms, 1493 ms, 1352 ms, 1751 ms, 2410 ms, 1100 ms,
        1770 ms, 1158 ms, 1809 ms, 1264 ms, 1232 ms, 1629 ms, 836 ms, 1115 ms, 1102 ms,
        718 ms, 1618 ms, 2012 ms, 1506 ms, 1373 ms, 966 ms, 1236 ms, 1488 ms, 2169 ms,
        1644 ms, 1748 ms]}
      variation: 8%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
