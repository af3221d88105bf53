# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 1 min 17 s. Simulated without faults: 1 min 14 s.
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
  publish: 4 ms
  stages:
    - name: source
      parallelism: 60
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; if not, a crash delays the job by up to 1.81 s more
        splits: 500
        assignment: fixed
      duration: {values: [21814 ms, 21830 ms, 21771 ms, 21608 ms, 21548 ms, 21583 ms, 21438 ms,
        21313 ms, 21414 ms, 21653 ms, 21684 ms, 21711 ms, 1011 ms, 762 ms, 843 ms,
        948 ms, 1236 ms, 1106 ms, 1103 ms, 1166 ms, 1182 ms, 829 ms, 900 ms, 1085 ms,
        757 ms, 709 ms, 816 ms, 593 ms, 654 ms, 682 ms, 604 ms, 894 ms, 761 ms, 935 ms,
        927 ms, 873 ms, 804 ms, 846 ms, 702 ms, 671 ms, 694 ms, 750 ms, 654 ms, 744 ms,
        469 ms, 756 ms, 861 ms, 898 ms, 782 ms, 857 ms, 706 ms, 757 ms, 674 ms, 647 ms,
        724 ms, 517 ms, 482 ms, 312 ms, 348 ms, 294 ms]}
      variation: 8%
      output: {values: [32816 b, 32988 b, 32832 b, 33168 b, 32168 b, 32988 b, 32186 b, 33040 b,
        31996 b, 31906 b, 33168 b, 33024 b, [48, 1560 b]]}
    - name: map
      parallelism: 60
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [6997 ms, 4729 ms, 5268 ms, 5284 ms, 5323 ms, 5458 ms, 5176 ms, 6930 ms,
        5342 ms, 4901 ms, 4745 ms, 5101 ms, 3312 ms, 3386 ms, 3085 ms, 5586 ms, 3263 ms,
        3434 ms, 3073 ms, 3149 ms, 3327 ms, 3393 ms, 3894 ms, 2321 ms, 3031 ms, 3287 ms,
        2499 ms, 2773 ms, 2747 ms, 2964 ms, 5081 ms, 2866 ms, 2443 ms, 2526 ms, 2531 ms,
        2047 ms, 3279 ms, 4333 ms, 2769 ms, 3136 ms, 3171 ms, 3088 ms, 2737 ms, 2794 ms,
        2415 ms, 4787 ms, 3171 ms, 3245 ms, 3525 ms, 3571 ms, 3682 ms, 3675 ms, 5036 ms,
        3349 ms, 3628 ms, 2944 ms, 3042 ms, 2985 ms, 3162 ms, 3120 ms]}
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
      duration: {values: [2837 ms, 2157 ms, 1601 ms, 2804 ms, 2012 ms, 1939 ms, 2265 ms, 2832 ms,
        2021 ms, 1509 ms, 1922 ms, 2540 ms, 2830 ms, 1753 ms, 1691 ms, 2831 ms, 1514 ms,
        1790 ms, 913 ms, 1570 ms, 1439 ms, 1889 ms, 2038 ms, 1169 ms, 1580 ms, 1579 ms,
        1410 ms, 1644 ms, 1580 ms, 1505 ms, 2969 ms, 1894 ms, 1336 ms, 1460 ms, 1018 ms,
        782 ms, 1585 ms, 2505 ms, 1424 ms, 1373 ms, 1396 ms, 1841 ms, 1242 ms, 1500 ms,
        1097 ms, 2456 ms, 1126 ms, 1486 ms, 1808 ms, 1849 ms, 2027 ms, 1330 ms, 2174 ms,
        1144 ms, 1021 ms, 1990 ms, 1519 ms, 1278 ms, 1767 ms, 1807 ms]}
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
      duration: {values: [2450 ms, 2345 ms, 1501 ms, 2094 ms, 1521 ms, 2002 ms, 1972 ms, 2331 ms,
        1517 ms, 864 ms, 1238 ms, 1565 ms, 2045 ms, 1891 ms, 1523 ms, 2462 ms, 1737 ms,
        1714 ms, 1066 ms, 1698 ms, 1545 ms, 2150 ms, 1965 ms, 964 ms, 1624 ms, 1555 ms,
        1528 ms, 1624 ms, 1651 ms, 1423 ms, 2835 ms, 1836 ms, 1433 ms, 1859 ms, 1718 ms,
        1374 ms, 2161 ms, 2444 ms, 1558 ms, 1317 ms, 1655 ms, 1947 ms, 1284 ms, 1099 ms,
        974 ms, 2176 ms, 1175 ms, 1589 ms, 1770 ms, 1768 ms, 1943 ms, 1179 ms, 1966 ms,
        1021 ms, 1076 ms, 1924 ms, 1380 ms, 1251 ms, 1813 ms, 1940 ms]}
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
      duration: {values: [3425 ms, 3262 ms, 1978 ms, 2208 ms, 1434 ms, 2271 ms, 1950 ms, 2881 ms,
        2195 ms, 1694 ms, 1692 ms, 1803 ms, 2093 ms, 2292 ms, 1635 ms, 2410 ms, 1932 ms,
        1708 ms, 1253 ms, 2162 ms, 1363 ms, 1894 ms, 1973 ms, 892 ms, 990 ms, 1564 ms,
        1551 ms, 1337 ms, 1652 ms, 1397 ms, 2972 ms, 1448 ms, 1213 ms, 1502 ms, 777 ms,
        1211 ms, 2225 ms, 2744 ms, 1469 ms, 1475 ms, 1923 ms, 2435 ms, 1638 ms, 1246 ms,
        850 ms, 1762 ms, 1109 ms, 1784 ms, 1707 ms, 2211 ms, 1538 ms, 1030 ms, 2683 ms,
        1158 ms, 933 ms, 2343 ms, 1467 ms, 1031 ms, 2537 ms, 2722 ms]}
      variation: 8%
      output: 622 b
    - name: sink
      parallelism: 60
      commits: true
      inputs:
        - {from: map-4, exchange: pointwise}
      duration: {values: [90 ms, 100 ms, 261 ms, 125 ms, 521 ms, 99 ms, 250 ms, 72 ms, 131 ms,
        239 ms, 143 ms, 219 ms, 76 ms, 102 ms, 123 ms, 111 ms, 86 ms, 95 ms, 111 ms,
        90 ms, 76 ms, 137 ms, 149 ms, 124 ms, 123 ms, 137 ms, 147 ms, 113 ms, 153 ms,
        121 ms, 156 ms, 173 ms, 121 ms, 189 ms, 106 ms, 114 ms, 203 ms, 149 ms, 160 ms,
        170 ms, 186 ms, 91 ms, 198 ms, 225 ms, 160 ms, 119 ms, 179 ms, 312 ms, 307 ms,
        279 ms, 276 ms, 244 ms, 34 ms, 312 ms, 267 ms, 180 ms, 198 ms, 328 ms, 22 ms,
        40 ms]}
      variation: 8%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
