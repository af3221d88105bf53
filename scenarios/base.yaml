# SPDX-License-Identifier: GPL-3.0-or-later
#
# What the scenarios of this folder share: a scan, a join and a report, about a minute on 10 workers
# with 4 slots each, under ZooKeeper with a standby master.
version: 1
name: base
profile: flink-1.20
preset: standalone-zookeeper
storage: hdfs
config:
  execution.batch.job-recovery.enabled: true
cluster: {workers: 10, slots: 4, asked: once} # workers-asked-twice.yaml tells of the others
estimates: {report-race: 0%} # leaves out REPORT-RACE, which bugs/report-race shows
job:
  stages:
    - name: scan
      parallelism: 80
      duration: {lognormal: {median: 12 s, sigma: 0.3}}
      output: 64 mb
      source: {splits: 800, split-state: 200 b, batch-snapshot: true}
    - name: join
      parallelism: 40
      inputs: [{from: scan, exchange: all-to-all}]
      duration: {lognormal: {median: 20 s, sigma: 0.2}}
      output: 16 mb
    - name: report
      parallelism: 8
      inputs: [{from: join, exchange: all-to-all}]
      duration: 5 s
