# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 1 min 7 s. Simulated without faults: 1 min 6 s.
version: 1
name: ratings
about: What does a JobManager crash cost this recorded job?
profile: flink-2.3
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///redacted
  execution.batch.adaptive.auto-parallelism.enabled: false
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 5
  parallelism.default: 60
  taskmanager.load-balance.mode: NONE
cluster:
  workers: 4
  slots: 3
  deploy: 0 s  # included in the durations
job:
  publish: 3 ms
  stages:
    - name: source
      parallelism: 60
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 500
        assignment: fixed
      duration: {values: [18165 ms, 18157 ms, 18150 ms, 17684 ms, 17661 ms, 17679 ms, 17885 ms,
        17895 ms, 17900 ms, 17650 ms, 17987 ms, 18102 ms, 184 ms, 207 ms, 269 ms, 231 ms,
        221 ms, 377 ms, 421 ms, 418 ms, 350 ms, 371 ms, 304 ms, 353 ms, 399 ms, 423 ms,
        433 ms, 448 ms, 427 ms, 249 ms, 359 ms, 291 ms, 435 ms, 328 ms, 349 ms, 332 ms,
        302 ms, 267 ms, 383 ms, 300 ms, 402 ms, 425 ms, 402 ms, 400 ms, 404 ms, 396 ms,
        490 ms, 505 ms, 457 ms, 435 ms, 359 ms, 350 ms, 345 ms, 339 ms, 343 ms, 354 ms,
        291 ms, 325 ms, [2, 200 ms]]}
      variation: 8%
      output: {values: [32924 b, 32916 b, 33024 b, 32132 b, 32312 b, 32340 b, 32924 b, 33060 b,
        32914 b, 31958 b, 32996 b, 32780 b, [48, 1560 b]]}
    - name: map
      parallelism: 60
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [7225 ms, 4767 ms, 5335 ms, 5447 ms, 5160 ms, 5430 ms, 5424 ms, 6699 ms,
        5406 ms, 4972 ms, 4682 ms, 5218 ms, 3366 ms, 3497 ms, 3038 ms, 5848 ms, 3331 ms,
        3476 ms, 3035 ms, 3165 ms, 3250 ms, 3157 ms, 3866 ms, 2286 ms, 2921 ms, 3122 ms,
        2353 ms, 2571 ms, 2646 ms, 2819 ms, 4915 ms, 2829 ms, 2340 ms, 2485 ms, 2404 ms,
        1990 ms, 3049 ms, 4084 ms, 2685 ms, 2895 ms, 2896 ms, 2712 ms, 2399 ms, 2387 ms,
        2128 ms, 4369 ms, 2658 ms, 2550 ms, 2762 ms, 2679 ms, 2960 ms, 2773 ms, 3915 ms,
        2504 ms, 2864 ms, 2212 ms, 2460 ms, 2398 ms, 2817 ms, 2780 ms]}
      variation: 8%
      output: {values: [8110 b, 5655 b, 6163 b, 6287 b, 5949 b, 6194 b, 6208 b, 7923 b, 6200 b,
        5737 b, 5649 b, 6175 b, 6625 b, 6535 b, 6116 b, 8948 b, 6121 b, 6378 b, 5821 b,
        5991 b, 6207 b, 6163 b, 7429 b, 5648 b, 6249 b, 6503 b, 5654 b, 5952 b, 5944 b,
        6077 b, 8455 b, 6076 b, 5616 b, 5910 b, 5820 b, 5274 b, 6539 b, 7714 b, 5997 b,
        6160 b, 6149 b, 6114 b, 5786 b, 5773 b, 5438 b, 8105 b, 6080 b, 5943 b, 6196 b,
        6119 b, 6334 b, 6041 b, 7254 b, 5747 b, 6147 b, 5567 b, 5870 b, 5821 b, 6325 b,
        6239 b]}
    - name: map-2
      parallelism: 60
      inputs:
        - {from: map, exchange: all-to-all}
      duration: {values: [2879 ms, 2146 ms, 1659 ms, 2824 ms, 2039 ms, 2148 ms, 2183 ms, 2870 ms,
        1867 ms, 1220 ms, 1527 ms, 2342 ms, 2359 ms, 1656 ms, 1576 ms, 2737 ms, 1463 ms,
        1750 ms, 998 ms, 1654 ms, 1392 ms, 1880 ms, 2059 ms, 1140 ms, 1588 ms, 1649 ms,
        1275 ms, 1547 ms, 1354 ms, 1326 ms, 2669 ms, 1500 ms, 1210 ms, 1462 ms, 1084 ms,
        921 ms, 1693 ms, 2516 ms, 1444 ms, 1376 ms, 1466 ms, 1873 ms, 1248 ms, 1338 ms,
        1067 ms, 2410 ms, 1098 ms, 1451 ms, 1633 ms, 1840 ms, 2031 ms, 1351 ms, 2066 ms,
        1111 ms, 993 ms, 1821 ms, 1471 ms, 1299 ms, 1713 ms, 1727 ms]}
      variation: 8%
      output: {values: [2373 b, 2166 b, 1977 b, 2330 b, 2099 b, 2080 b, 2144 b, 2350 b, 2016 b,
        1849 b, 1953 b, 2187 b, 2348 b, 2101 b, 2077 b, 2475 b, 2040 b, 2125 b, 1852 b,
        2062 b, 2016 b, 2163 b, 2226 b, 1911 b, 2079 b, 2082 b, 1975 b, 2058 b, 1996 b,
        1971 b, 2459 b, 2060 b, 1955 b, 2037 b, 1871 b, 1811 b, 2081 b, 2391 b, 1997 b,
        1995 b, 2013 b, 2163 b, 1954 b, 1994 b, 1890 b, 2349 b, 1912 b, 2019 b, 2077 b,
        2145 b, 2183 b, 1952 b, 2203 b, 1914 b, 1869 b, 2163 b, 2038 b, 1975 b, 2120 b,
        2099 b]}
    - name: map-3
      parallelism: 60
      inputs:
        - {from: map, exchange: all-to-all}
      duration: {values: [2415 ms, 2127 ms, 1367 ms, 2061 ms, 1416 ms, 1726 ms, 1780 ms, 2272 ms,
        1460 ms, 827 ms, 1228 ms, 1518 ms, 2054 ms, 1926 ms, 1563 ms, 2303 ms, 1509 ms,
        1495 ms, 1036 ms, 1554 ms, 1363 ms, 2069 ms, 1944 ms, 867 ms, 1503 ms, 1449 ms,
        1506 ms, 1485 ms, 1407 ms, 1116 ms, 2553 ms, 1535 ms, 1146 ms, 1553 ms, 1123 ms,
        847 ms, 1739 ms, 2202 ms, 1395 ms, 1193 ms, 1649 ms, 1991 ms, 1321 ms, 1101 ms,
        924 ms, 2141 ms, 1089 ms, 1609 ms, 1781 ms, 1766 ms, 1833 ms, 1096 ms, 1908 ms,
        953 ms, 1013 ms, 1951 ms, 1407 ms, 1280 ms, 1808 ms, 1932 ms]}
      variation: 8%
      output: {values: [2145 b, 2083 b, 1875 b, 2059 b, 1914 b, 1979 b, 1998 b, 2101 b, 1914 b,
        1749 b, 1850 b, 1938 b, 2063 b, 2042 b, 1936 b, 2147 b, 1938 b, 1937 b, 1811 b,
        1938 b, 1896 b, 2083 b, 2039 b, 1768 b, 1914 b, 1916 b, 1913 b, 1914 b, 1874 b,
        1809 b, 2189 b, 1937 b, 1832 b, 1935 b, 1830 b, 1748 b, 1977 b, 2106 b, 1895 b,
        1853 b, 1954 b, 2041 b, 1874 b, 1832 b, 1789 b, 2102 b, 1829 b, 1959 b, 1997 b,
        1999 b, 2019 b, 1828 b, 2040 b, 1791 b, 1810 b, 2040 b, 1895 b, 1873 b, 2020 b,
        2039 b]}
    - name: map-4
      parallelism: 60
      inputs:
        - {from: map-2, exchange: all-to-all}
        - {from: map-3, exchange: all-to-all}
      duration: {values: [3594 ms, 3509 ms, 2222 ms, 2466 ms, 1717 ms, 2627 ms, 2144 ms, 3131 ms,
        2497 ms, 1896 ms, 1822 ms, 2076 ms, 2095 ms, 2308 ms, 1645 ms, 2424 ms, 1930 ms,
        1692 ms, 1289 ms, 2214 ms, 1381 ms, 1899 ms, 1960 ms, 885 ms, 1033 ms, 1530 ms,
        1557 ms, 1270 ms, 1554 ms, 1272 ms, 2978 ms, 1385 ms, 1151 ms, 1521 ms, 728 ms,
        993 ms, 1902 ms, 2567 ms, 1030 ms, 1307 ms, 1777 ms, 2201 ms, 1407 ms, 1130 ms,
        849 ms, 1767 ms, 1144 ms, 1763 ms, 1720 ms, 2187 ms, 1528 ms, 1044 ms, 2205 ms,
        1204 ms, 864 ms, 2214 ms, 1466 ms, 994 ms, 2146 ms, 2186 ms]}
      variation: 8%
      output: 646 b
    - name: sink
      parallelism: 60
      commits: true
      inputs:
        - {from: map-4, exchange: pointwise}
      duration: {values: [137 ms, 46 ms, 32 ms, 52 ms, 33 ms, 82 ms, [2, 31 ms], 30 ms, 62 ms,
        31 ms, 41 ms, 34 ms, 80 ms, 145 ms, 80 ms, 61 ms, 78 ms, 83 ms, 94 ms, 71 ms,
        84 ms, [2, 87 ms], 82 ms, 128 ms, 124 ms, 53 ms, 86 ms, 81 ms, 107 ms, 60 ms,
        75 ms, 124 ms, 53 ms, 109 ms, 95 ms, 126 ms, 108 ms, 140 ms, 163 ms, 133 ms,
        142 ms, 81 ms, 69 ms, 134 ms, 89 ms, 129 ms, 98 ms, 99 ms, 97 ms, 90 ms, 48 ms,
        98 ms, 99 ms, 20 ms, 36 ms, 108 ms, 14 ms, 32 ms]}
      variation: 8%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
