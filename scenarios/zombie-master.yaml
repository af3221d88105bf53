# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: zombie-master
about: What happens if a deposed JobManager keeps writing to the event log?
profile: flink-1.20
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
# The first master cannot be told that it leads no more. The second one has read the log and makes anew
# the 12 joins that were not in it, when at 56 s the timer of the first one fires and its buffer goes to
# its file. By Flink's rules that is a file of the log as any other: the third master takes for
# finished what the second one was making anew. It finds the outputs, too, since the second one had
# left those that it did not want where they were.
expect:
  state: FINISHED
  finished-forgotten: {equals: 12} # by the second master
  findings: [R10, S12, W4]
