# SPDX-License-Identifier: GPL-3.0-or-later
#
# BatchJobRecoveryTest.testRecoverDecidedParallelismFromTheSameJobGraphInstance: all of source, middle
# and sink finished, the sink with a parallelism decided at run time. There the master dies after the
# last finish; here a job ends at that very instant, so one more subtask, commit (35 to 40 s), keeps
# it alive. Crash at 37 s, START at 47 s: all 12 are kept, commit runs 47 to 52 s. 2 s are lost.
version: 1
base: base.yaml
name: c5-5-everything-finished
about: Are all finished subtasks and a parallelism decided at run time recovered as they were?
job:
  stages:
    - {name: source, parallelism: 5, duration: 10 s, output: 6 mb, source: {splits: 10, split-state: 100 b, assignment: fixed, batch-snapshot: true}}
    - {name: middle, parallelism: 5, duration: 20 s, output: 6 mb, inputs: [{from: source, exchange: pointwise}]}
    - {name: sink, parallelism: auto, duration: 5 s, output: 1 mb, inputs: [{from: middle, exchange: all-to-all}]}
    - {name: commit, parallelism: 1, duration: 5 s, inputs: [{from: sink, exchange: all-to-all}]}
faults:
  - {at: 37 s, kill: jobmanager}
expect:
  state: FINISHED
  makespan: {equals: 52 s}
  tasks: {equals: 13}
  attempts: {equals: 14}
  finished-forgotten: {equals: 0}
  tasks-rerun: {equals: 0}
  lost-work: {equals: 2 s}
