# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: zombie-master-fenced
about: Does fencing protect the event log from a deposed JobManager that keeps writing?
profile: hardened
config:
  execution.batch.job-recovery.snapshot.min-pause: 0 s
  job-event.store.write-buffer.flush-interval: 28 s
ha: {detect: 5 s}
master: {start: 2 s}
job:
  stages:
    - name: scan
      parallelism: 80
      duration: 12 s
      output: 64 mb
      source: {splits: 800, split-state: 200 b, batch-snapshot: true}
    - name: join
      parallelism: 40
      inputs: [{from: scan, exchange: all-to-all}]
      duration: {uniform: {from: 12 s, to: 32 s}}
      output: 16 mb
    - name: report
      parallelism: 8
      inputs: [{from: join, exchange: all-to-all}]
      duration: 5 s
faults:
  - {name: cut-off, when: {stage: join, finished: 30%}, partition: jobmanager, for: 2 min}
  - {name: crash, at: 57 s, kill: jobmanager}
# The first master may write what it likes: nothing of it counts, and no invariant breaks.
expect:
  state: FINISHED
  outcome: finished
