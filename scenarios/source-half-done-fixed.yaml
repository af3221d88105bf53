# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: source-half-done-fixed
about: How much of a half-read source is recovered if each subtask has a fixed share of the splits?
config: {execution.batch.job-recovery.snapshot.min-pause: 2 s}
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
faults:
  - {when: {stage: scan, finished: 50%}, kill: jobmanager}
# All but the finishes of the last few seconds.
expect:
  state: FINISHED
  outcome: finished
  finished-forgotten: {at-most: 25}
  lost-work.coordinator-unsupported: {equals: 0 s}
