# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: visits
base: cluster.yaml
profile: flink-1.20
cluster: {slots: 16}
job:
  fixed-parallelism: true
  stages:
    - name: scan
      parallelism: 32
      duration: {lognormal: {median: 6 s, sigma: 0.7}}
      source: {connector: filesystem, splits: 800, split-state: 300 b, assignment: pull}
    - name: agg
      parallelism: 96
      duration: {lognormal: {median: 4 s, sigma: 0.3}}
      inputs: [scan]
    - name: write
      parallelism: 16
      duration: {lognormal: {median: 4 s, sigma: 0.3}}
      inputs: [agg]
