# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from a Flink history server archive.
# Recorded: 1 min 21 s. Simulated without faults: 1 min 21 s.
version: 1
name: onewave
about: What does a JobManager crash cost this recorded job?
profile: flink-1.20
config-file: 'onewave-config.yaml'
storage: posix  # one host
cluster:
  workers: 3
  slots: 7
  deploy: 0 s  # included in the durations
job:
  publish: 15 ms
  stages:
    - name: source  # vertex cbc357cc
      parallelism: 21
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; has little effect
        splits: 48
        split-state: 101 b
        assignment: fixed
      duration: {values: [19889 ms, 19911 ms, 20500 ms, 20681 ms, 22426 ms, 20269 ms, 20761 ms,
        22920 ms, 23165 ms, 22256 ms, 24029 ms, 20698 ms, 22536 ms, 21654 ms, 21827 ms,
        21740 ms, 24726 ms, 21650 ms, 21585 ms, 20594 ms, 20577 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [7954206 b, 2720055 b, 2740140 b, 1812213 b, 11734203 b, 2744157 b,
        7283367 b, 3672084 b, 2213913 b, 5001711 b, 3459183 b, 11448996 b, 12513501 b,
        3527472 b, 7777458 b, 1715805 b, 2908854 b, 7319520 b, 3684135 b, 9689550 b,
        5194527 b]}
    - name: stage  # vertex 9dd63673
      parallelism: 21
      inputs:
        - {from: source, exchange: all-to-all}
      reading: 50%  # assumed: a keyed operator has read its inputs after half of its time
      duration: {values: [16525 ms, 7131 ms, 16313 ms, 15989 ms, 13748 ms, 13709 ms, 15433 ms,
        13402 ms, 13479 ms, 15227 ms, 15015 ms, 17081 ms, 11951 ms, 12222 ms, 12191 ms,
        12394 ms, 11567 ms, 14950 ms, 15025 ms, 13609 ms, 11519 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [14377389 b, 546 b, 8894184 b, 11589591 b, 3005262 b, 2892786 b, 9082983 b,
        2969109 b, 2788344 b, 5977842 b, 6086301 b, 11878815 b, 2872701 b, 2860650 b,
        3009279 b, 2671851 b, 2949024 b, 5913570 b, 8797776 b, 5612295 b, 2884752 b]}
    - name: stage-2  # vertex 1a936cb4
      parallelism: 21
      inputs:
        - {from: stage, exchange: all-to-all}
      reading: 50%  # assumed as in line 35
      duration: {values: [14013 ms, 15756 ms, 12862 ms, 17075 ms, 8273 ms, 8360 ms, 12786 ms,
        9847 ms, 9564 ms, 16735 ms, 16796 ms, 17142 ms, 16965 ms, 6524 ms, 7737 ms,
        11860 ms, 7404 ms, 15866 ms, 10362 ms, 10112 ms, 8268 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [14043978 b, 4475484 b, 9167340 b, 9412377 b, 2370576 b, 2105454 b,
        7062432 b, 2270151 b, 4439331 b, 7126704 b, 6853548 b, 9492717 b, 7038330 b,
        2454933 b, 2499120 b, 4857099 b, 2390661 b, 4688385 b, 7082517 b, 4925388 b,
        2358525 b]}
    - name: stage-3  # vertex aa0083b9
      parallelism: 21
      inputs:
        - {from: stage-2, exchange: all-to-all}
      reading: 50%  # assumed as in line 35
      duration: {values: [13947 ms, 15047 ms, 12947 ms, 15905 ms, 3470 ms, 10242 ms, 12267 ms,
        9130 ms, 12462 ms, 14999 ms, 14950 ms, [2, 15431 ms], 8926 ms, 8884 ms, 11287 ms,
        8912 ms, 14408 ms, 11545 ms, 11907 ms, 8766 ms]}
      variation: 8%
      run-variation: 5%
      output: {values: [111261 b, 48990 b, 65787 b, 100140 b, 16452 b, 16287 b, 63708 b,
        16419 b, 48165 b, 47406 b, 47637 b, 66678 b, 65985 b, 32919 b, 16353 b, 32061 b,
        16881 b, 33414 b, 48693 b, 62949 b, 15297 b]}
    - name: map  # vertex e6fce90f
      parallelism: 21
      inputs:
        - {from: stage-3, exchange: all-to-all}
      duration: {values: [4138 ms, 3889 ms, 4134 ms, 3626 ms, 3846 ms, 3925 ms, 3859 ms, 3775 ms,
        3890 ms, 3659 ms, 3582 ms, 3301 ms, 2828 ms, 2894 ms, 3511 ms, 3776 ms, 3281 ms,
        3389 ms, 3267 ms, 3377 ms, 3341 ms]}
      variation: 8%
      run-variation: 5%
      output: 527 b
    - name: sink  # vertex 94ce3739
      parallelism: 21
      commits: true
      inputs:
        - {from: map, exchange: pointwise}
      duration: {values: [424 ms, 682 ms, 439 ms, 828 ms, 925 ms, 572 ms, 678 ms, 621 ms, 473 ms,
        683 ms, 753 ms, 798 ms, 956 ms, 952 ms, 634 ms, 423 ms, 894 ms, 710 ms, 730 ms,
        483 ms, 545 ms]}
      variation: 8%
      run-variation: 5%
      output: 0 b
  variation: 10%  # of whole runs; to measure it, import several runs of the job together
  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
