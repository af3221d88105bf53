# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: source-half-done-no-snapshot
about: How much of a half-read source is recovered if its connector cannot snapshot its splits?
config: {execution.batch.job-recovery.snapshot.min-pause: 2 s}
job:
  stages:
    - name: scan
      parallelism: 80
      duration: {lognormal: {median: 12 s, sigma: 0.3}}
      output: 64 mb
      source: {splits: 800, split-state: 200 b, assignment: fixed, batch-snapshot: false}
    - name: join
      parallelism: 40
      inputs: [{from: scan, exchange: all-to-all}]
      duration: {lognormal: {median: 20 s, sigma: 0.2}}
faults:
  - {when: {stage: scan, finished: 50%}, kill: jobmanager}
# Nothing: the whole stage is reset, since nobody knows which splits its subtasks had read. The
# outputs that it had stay on their workers until the job ends (W4).
expect:
  state: FINISHED
  finished-forgotten: {equals: 40}
  lost-work.coordinator-unsupported: {at-least: 1 min}
  findings: [W4]
