# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: ledger
base: cluster.yaml
profile: flink-2.3
cluster: {slots: 12}
job:
  fixed-parallelism: true
  stages:
    - name: rates
      parallelism: 6
      duration: {lognormal: {median: 3 s, sigma: 0.5}}
      source: {connector: filesystem, splits: 60, split-state: 300 b, assignment: pull}
    - name: entries
      parallelism: 12
      duration: {lognormal: {median: 10 s, sigma: 1}}
      source: {connector: filesystem, splits: 1200, split-state: 300 b, assignment: pull}
    - name: join
      parallelism: 48
      duration: {lognormal: {median: 3 s, sigma: 0.3}}
      inputs: [rates, entries]
    - name: total
      parallelism: 60
      duration: {lognormal: {median: 3 s, sigma: 0.3}}
      inputs: [join]
