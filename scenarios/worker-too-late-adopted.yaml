# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: worker-too-late-adopted
about: How much is recovered if partitions that are reported late can still be used?
config:
  recoup.recovery.late-worker: ask
  recoup.recovery.late-report: adopt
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
# The world of worker-too-late.yaml. There the outputs of late workers are made again, all of them,
# about 610 s of slot time (mean of the seeds 1 to 100); here only what was made anew before its
# worker came back, about 45 s, and what runs for the rest is given up (cause speculation, about
# 160 s). The job ends about 20 s earlier.
expect:
  state: FINISHED
  outcome: finished
  lost-work.worker-late: {at-most: 4 min}
