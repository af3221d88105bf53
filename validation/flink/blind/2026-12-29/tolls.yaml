# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 10 min 56 s. Simulated without faults: 11 min 2 s.
version: 1
name: tolls-2
about: What does a JobManager crash cost this recorded job?
profile: flink-2.3
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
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
  publish: 36 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 64
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 300
        split-state: 153 b
        assignment: fixed
      duration: {values: [86418 ms, 87083 ms, 86771 ms, 86860 ms, 86869 ms, 86772 ms, 86712 ms,
        86971 ms, 87018 ms, 86614 ms, 86773 ms, 86684 ms, 39 ms, 30 ms, 36 ms, 28 ms,
        24 ms, 28 ms, 34 ms, 30 ms, 89 ms, 347 ms, 133 ms, 356 ms, 158 ms, 409 ms,
        307 ms, 277 ms, 264 ms, 275 ms, 282 ms, 274 ms, 211 ms, 338 ms, 243 ms, 254 ms,
        287 ms, 267 ms, 208 ms, 343 ms, 303 ms, 337 ms, 361 ms, 333 ms, 250 ms, 374 ms,
        292 ms, 262 ms, 296 ms, 343 ms, 382 ms, 215 ms, 313 ms, 318 ms, 383 ms, 386 ms,
        309 ms, 363 ms, 317 ms, 419 ms, 348 ms, 300 ms, 346 ms, 354 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [[12, 70964 b], [52, 1664 b]]}
    - name: source-2
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 64
      source:
        connector: filesystem  # assumed as in line 28
        splits: 300
        split-state: 153 b
        assignment: fixed
      duration: {values: [42505 ms, 42557 ms, 42669 ms, 42653 ms, 42526 ms, 42745 ms, 42700 ms,
        42392 ms, 42556 ms, 42460 ms, 42495 ms, 42600 ms, 26 ms, [2, 23 ms], 64 ms,
        72 ms, 104 ms, 153 ms, 300 ms, 151 ms, 228 ms, 240 ms, 216 ms, 194 ms, 245 ms,
        317 ms, 342 ms, 245 ms, 255 ms, 210 ms, 161 ms, 395 ms, 334 ms, 302 ms, 450 ms,
        312 ms, 332 ms, 230 ms, 479 ms, 452 ms, 390 ms, 494 ms, 369 ms, 570 ms, 599 ms,
        374 ms, 474 ms, 461 ms, 498 ms, 490 ms, 359 ms, 436 ms, 536 ms, 650 ms, 500 ms,
        416 ms, 421 ms, 474 ms, 441 ms, 388 ms, 413 ms, 393 ms, 349 ms]}
      variation: 8%
      run-variation: 6%
      output: {values: [[12, 23189 b], [52, 1664 b]]}
    - name: hash-join
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 64
      inputs:
        - {from: source, exchange: all-to-all}
        - {from: source-2, exchange: all-to-all}
      duration: {values: [48726 ms, 50028 ms, 45544 ms, 39665 ms, 44478 ms, 43660 ms, 38345 ms,
        45256 ms, 41897 ms, 34625 ms, 45426 ms, 47014 ms, 32241 ms, 43272 ms, 48554 ms,
        49034 ms, 39750 ms, 45922 ms, 46357 ms, 46371 ms, 38882 ms, 46399 ms, 44600 ms,
        41498 ms, 43255 ms, 39776 ms, 41501 ms, 43282 ms, 42399 ms, 41940 ms, 42400 ms,
        40201 ms, 45506 ms, 54323 ms, 53022 ms, 39319 ms, 43256 ms, 41076 ms, 46396 ms,
        45940 ms, 38419 ms, 44599 ms, 43301 ms, 43295 ms, 48592 ms, 40623 ms, 45033 ms,
        41930 ms, 44602 ms, 44567 ms, 40178 ms, 42396 ms, 50737 ms, 41474 ms, 39760 ms,
        48554 ms, 43694 ms, 37981 ms, 37520 ms, 42378 ms, 43701 ms, 42821 ms, 53435 ms,
        39724 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [5228 b, 5360 b, 4997 b, 4535 b, 4931 b, 4832 b, 4469 b, 4964 b, 4733 b,
        4205 b, 4997 b, 5063 b, 4073 b, 4865 b, 5261 b, 5294 b, 4535 b, 4997 b, 5030 b,
        5096 b, 4568 b, 5096 b, 4997 b, 4733 b, 4865 b, 4634 b, 4700 b, 4898 b, 4832 b,
        4733 b, 4799 b, 4601 b, 5030 b, 5690 b, 5591 b, 4469 b, 4898 b, 4700 b, 5096 b,
        5063 b, 4535 b, 4997 b, 4898 b, 4865 b, 5261 b, 4667 b, 5030 b, 4799 b, 4964 b,
        4898 b, 4634 b, 4832 b, 5426 b, 4766 b, 4634 b, 5294 b, 4931 b, [2, 4469 b],
        4799 b, 4931 b, 4865 b, 5624 b, 4601 b]}
    - name: hash-aggregate
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 64
      inputs:
        - {from: hash-join, exchange: all-to-all}
      duration: {values: [32577 ms, 34375 ms, 27204 ms, 26074 ms, 29586 ms, 29062 ms, 21792 ms,
        38575 ms, 28393 ms, 27821 ms, 31979 ms, 31984 ms, 21033 ms, 29438 ms, 37831 ms,
        34219 ms, 28234 ms, 30025 ms, 27639 ms, 31850 ms, 27053 ms, 26421 ms, 27065 ms,
        25251 ms, 34241 ms, 33605 ms, 30601 ms, 30605 ms, 34817 ms, 25216 ms, 26415 ms,
        25800 ms, 32381 ms, 36004 ms, 39630 ms, 25193 ms, 25854 ms, 26414 ms, 34806 ms,
        33636 ms, 28229 ms, 28814 ms, 30005 ms, 27002 ms, 35402 ms, 27629 ms, 32395 ms,
        25220 ms, 26404 ms, 31306 ms, 24005 ms, 24039 ms, 36597 ms, 28211 ms, 28207 ms,
        34190 ms, 30045 ms, 23400 ms, 25207 ms, 27011 ms, 31785 ms, 31799 ms, 31789 ms,
        31202 ms]}
      variation: 8%
      run-variation: 4%
      output: {values: [3413 b, 3446 b, 3116 b, 3050 b, 3215 b, 3083 b, 2786 b, 3743 b, 3182 b,
        3149 b, [2, 3380 b], 2819 b, 3281 b, 3710 b, 3446 b, 3215 b, 3281 b, 3182 b,
        3413 b, 3149 b, 3050 b, 3149 b, 3017 b, 3512 b, 3479 b, 3347 b, 3314 b, 3479 b,
        3050 b, [2, 3083 b], 3446 b, 3644 b, 3677 b, 3017 b, 3083 b, 3116 b, 3545 b,
        3446 b, 3182 b, 3248 b, 3314 b, 3149 b, 3611 b, 3116 b, 3380 b, [2, 3050 b],
        3347 b, 2984 b, 2951 b, 3644 b, 3182 b, 3215 b, 3479 b, 3314 b, 2918 b, 3050 b,
        3149 b, [2, 3380 b], 3347 b, 3380 b]}
    - name: hash-aggregate-2
      parallelism: auto  # assumed as in line 25
      recorded-parallelism: 64
      inputs:
        - {from: hash-aggregate, exchange: all-to-all}
      duration: {values: [14738 ms, 25119 ms, 15646 ms, 15638 ms, 19638 ms, 12503 ms, 11644 ms,
        24502 ms, 14037 ms, 11699 ms, 14045 ms, 18032 ms, 8829 ms, 16032 ms, 21640 ms,
        20047 ms, 14451 ms, 16827 ms, 9639 ms, 18467 ms, 11235 ms, 9641 ms, 11242 ms,
        17644 ms, 19231 ms, 15238 ms, 14436 ms, 19225 ms, 19248 ms, 12869 ms, 13635 ms,
        10451 ms, 14441 ms, 14440 ms, 17632 ms, 12839 ms, 13694 ms, 12127 ms, 20131 ms,
        13699 ms, 13635 ms, 16039 ms, 20033 ms, 14443 ms, 17663 ms, 14467 ms, 17644 ms,
        15242 ms, 12044 ms, 12038 ms, 8032 ms, 10440 ms, 15235 ms, 12032 ms, 14463 ms,
        20070 ms, 15232 ms, 12830 ms, 14425 ms, 12038 ms, 16836 ms, 16034 ms, 16848 ms,
        13628 ms]}
      variation: 8%
      run-variation: 5%
      output: 0 b
  variation: 6%  # of whole runs, around the mean of 3 records
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
