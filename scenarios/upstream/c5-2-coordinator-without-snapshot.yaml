# SPDX-License-Identifier: GPL-3.0-or-later
#
# BatchJobRecoveryTest.testJobVertexUnFinishedAndOperatorCoordinatorNotSupportBatchSnapshot: middle
# has a coordinator that cannot snapshot; all sources and middle 0 (5 s instead of 20 s) finished
# before the crash at 17 s. When middle 0 finished at 15 s, source 0's partition was released, so it
# is missing now. START at 27 s: all middles are reset, middle 0 with its 5 s of work. The wait for
# source 0's partition lasts 1 s, to 28 s; then source 0 runs again (28 to 38 s), middles 1 to 4 run
# at once (28 to 48 s), middle 0 after source 0 (38 to 43 s), sinks 48 to 53 s.
version: 1
base: base.yaml
name: c5-2-coordinator-without-snapshot
about: Is a half-finished stage reset completely if its coordinator has no snapshots, and is a missing input produced again?
config: {execution.batch.job-recovery.snapshot.min-pause: 0 s}
job:
  stages:
    - {name: source, parallelism: 5, duration: 10 s, output: 6 mb, source: {splits: 10, split-state: 100 b, assignment: fixed, batch-snapshot: true}}
    - name: middle
      parallelism: 5
      duration: {trace: middle.csv, column: duration}
      output: 6 mb
      coordinator: {batch-snapshot: false, state: 1 kb}
      inputs: [{from: source, exchange: pointwise}]
    - {name: sink, parallelism: auto, duration: 5 s, inputs: [{from: middle, exchange: all-to-all}]}
faults:
  - {at: 17 s, kill: jobmanager}
expect:
  state: FINISHED
  makespan: {equals: 53 s}
  finished-forgotten: {equals: 2}
  tasks-rerun: {equals: 2}
  lost-work.coordinator-unsupported: {equals: 5 s}
  lost-work.partition-released: {equals: 10 s}
  lost-work.running-at-crash: {equals: 28 s}
