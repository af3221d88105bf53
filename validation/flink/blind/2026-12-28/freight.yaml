# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 1 min 13 s. Simulated without faults: 1 min 11 s.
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
  publish: 45 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 64
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 250
        assignment: fixed
      duration: {values: [9876 ms, 9842 ms, 9702 ms, 9664 ms, 9658 ms, 9673 ms, 9531 ms, 9491 ms,
        9525 ms, 9607 ms, 9559 ms, 9646 ms, 880 ms, 913 ms, 719 ms, 917 ms, 1 s, 939 ms,
        690 ms, 827 ms, 883 ms, 732 ms, 855 ms, 883 ms, 679 ms, 844 ms, 673 ms, 693 ms,
        827 ms, 854 ms, 870 ms, 706 ms, 579 ms, 802 ms, 865 ms, 984 ms, 640 ms, 695 ms,
        572 ms, 460 ms, 641 ms, 560 ms, 504 ms, 675 ms, 831 ms, 730 ms, 726 ms, 741 ms,
        676 ms, 733 ms, 808 ms, 705 ms, 855 ms, 911 ms, 1184 ms, 1031 ms, 1081 ms,
        887 ms, 865 ms, 1078 ms, 934 ms, 811 ms, 917 ms, 1044 ms]}
      variation: 8%
      output: {values: [15440 b, 14784 b, 14128 b, [6, 15440 b], 16096 b, [2, 15440 b], [52, 1664 b]]}
    - name: source-2
      parallelism: auto  # assumed as in line 26
      recorded-parallelism: 64
      source:
        connector: filesystem  # assumed as in line 29
        splits: 250
        assignment: fixed
      duration: {values: [16152 ms, 15796 ms, 14971 ms, 15480 ms, 15568 ms, 15615 ms, 15196 ms,
        14497 ms, 15007 ms, 15370 ms, 15739 ms, 14278 ms, 123 ms, 81 ms, 105 ms, 149 ms,
        174 ms, 730 ms, 257 ms, 236 ms, 1045 ms, 202 ms, 437 ms, 761 ms, 711 ms, 507 ms,
        678 ms, 754 ms, 791 ms, 818 ms, 1036 ms, 938 ms, 806 ms, 856 ms, 882 ms, 690 ms,
        814 ms, 892 ms, 876 ms, 836 ms, 875 ms, 865 ms, 861 ms, 715 ms, 704 ms, 709 ms,
        612 ms, 605 ms, 710 ms, 496 ms, 668 ms, 615 ms, 453 ms, 436 ms, 546 ms, 512 ms,
        408 ms, 389 ms, 409 ms, 385 ms, 370 ms, 289 ms, 257 ms, 218 ms]}
      variation: 8%
      output: {values: [39680 b, [2, 43904 b], [2, 42848 b], 40736 b, 42848 b, 39680 b, 42848 b,
        40736 b, 38624 b, 39680 b, [52, 1664 b]]}
    - name: calc
      parallelism: auto  # assumed as in line 26
      recorded-parallelism: 64
      inputs:
        - {from: source, exchange: all-to-all}
        - {from: source-2, exchange: all-to-all}
      duration: {values: [5504 ms, 5861 ms, 5713 ms, 5180 ms, 5314 ms, 5428 ms, 4916 ms, 5757 ms,
        5337 ms, 5331 ms, 5543 ms, 5566 ms, 1551 ms, 2039 ms, 3095 ms, 2444 ms, 2488 ms,
        2625 ms, 2519 ms, 2831 ms, 2142 ms, 2333 ms, 2304 ms, 2263 ms, 2181 ms, 2131 ms,
        2179 ms, 2427 ms, 2725 ms, 2573 ms, 2418 ms, 2023 ms, 2661 ms, 2850 ms, 2686 ms,
        2265 ms, 2047 ms, 1951 ms, 2336 ms, 2326 ms, 2092 ms, 2177 ms, 2020 ms, 2136 ms,
        2660 ms, 2040 ms, 2267 ms, 2051 ms, 1932 ms, 2090 ms, 1813 ms, 1838 ms, 2464 ms,
        2005 ms, 2007 ms, 2408 ms, 2081 ms, 1802 ms, 2063 ms, 2094 ms, 2127 ms, 2039 ms,
        2205 ms, 1922 ms]}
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
      duration: {values: [3182 ms, 4158 ms, 3227 ms, 3372 ms, 3542 ms, 3762 ms, 2689 ms, 4421 ms,
        3702 ms, 3011 ms, 3450 ms, 3739 ms, 1297 ms, 1881 ms, 2522 ms, 2775 ms, 2178 ms,
        2411 ms, 2128 ms, 2027 ms, 1872 ms, 1712 ms, 1754 ms, 1835 ms, 2978 ms, 2582 ms,
        2260 ms, 2339 ms, 2649 ms, 1738 ms, 2120 ms, 2149 ms, 2618 ms, 2947 ms, 2831 ms,
        1836 ms, 1900 ms, 2025 ms, 2616 ms, 2184 ms, 1769 ms, 2319 ms, 2294 ms, 1769 ms,
        2866 ms, 1751 ms, 2304 ms, 2297 ms, 1731 ms, 2007 ms, 1857 ms, 1575 ms, 2449 ms,
        1820 ms, 2135 ms, 2928 ms, 2358 ms, 1501 ms, 2008 ms, 2264 ms, 2394 ms, 2565 ms,
        2694 ms, 2333 ms]}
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
      duration: {values: [1851 ms, 3206 ms, 2335 ms, 2666 ms, 2669 ms, 1538 ms, 2100 ms, 2334 ms,
        2013 ms, 1229 ms, 1543 ms, 2126 ms, 1296 ms, 1578 ms, 2100 ms, 1917 ms, 1238 ms,
        1904 ms, 968 ms, 1646 ms, 1261 ms, 1114 ms, 1251 ms, 1550 ms, 2086 ms, 1462 ms,
        1036 ms, 2458 ms, 1910 ms, 1536 ms, 1705 ms, 843 ms, 1884 ms, 1129 ms, 1254 ms,
        1632 ms, 1377 ms, 1097 ms, 2271 ms, 1504 ms, 1354 ms, 1750 ms, 2398 ms, 1095 ms,
        1737 ms, 1078 ms, 1736 ms, 1209 ms, 1210 ms, 1613 ms, 818 ms, 1082 ms, 1091 ms,
        695 ms, 1607 ms, 2002 ms, 1480 ms, 1343 ms, 978 ms, 1246 ms, 1475 ms, 2128 ms,
        1595 ms, 1740 ms]}
      variation: 8%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
