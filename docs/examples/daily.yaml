# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: daily
about: What do the recovery settings change for a job whose join runs in several waves?
preset: yarn-zookeeper
config-file: daily-config.yaml   # your Flink configuration
job:
  fixed-parallelism: true
  stages:                        # duration and output are per subtask
    - name: scan
      parallelism: 600
      duration: {lognormal: {median: 1 min, sigma: 0.3}}
      output: 128 mb
      source: {connector: filesystem, splits: 3000, split-state: 200 b, assignment: pull}
    - name: join
      parallelism: 480
      duration: {lognormal: {median: 90 s, sigma: 0.3}}
      inputs: [{from: scan}]
cluster: {workers: 15, slots: 4}
faults: [{at: 50%, kill: jobmanager}]
