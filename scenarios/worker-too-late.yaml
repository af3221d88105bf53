# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: worker-too-late
about: Which subtasks run again if TaskManagers register after the recovery timeout?
cluster:
  reconnect: {uniform: {from: 20 s, to: 45 s}}
job:
  stages:
    - name: scan
      parallelism: 80
      duration: {lognormal: {median: 12 s, sigma: 0.3}}
      output: 64 mb
      source: {splits: 800, split-state: 200 b, assignment: fixed, batch-snapshot: true}
    - name: join
      parallelism: 40
      inputs: [{from: scan, exchange: all-to-all}]
      duration: {lognormal: {median: 20 s, sigma: 0.2}}
      output: 16 mb
    - name: report
      parallelism: 8
      inputs: [{from: join, exchange: all-to-all}]
      duration: 5 s
faults:
  - {when: {stage: join, finished: 20%}, kill: jobmanager}
# The wait lasts 30 s; on average 6 of 10 workers come later.
expect:
  state: FINISHED
  lost-work.worker-late: {at-least: 30 s}
  findings: [W4]
