# SPDX-License-Identifier: GPL-3.0-or-later
#
# JMFailoverITCase.testSourceNotAllFinished: 7 of 8 sources finished at 10 s, the last needs 20 s. The
# crash at 15 s costs its 15 s; START at 25 s, it runs again 25 to 45 s with the splits given back;
# sinks 45 to 65 s.
version: 1
base: failover-base.yaml
name: c6-2-source-not-all-finished
about: Does only the unfinished source run again, with exactly its splits?
job:
  stages:
    - name: source
      parallelism: 8
      duration: {trace: source.csv, column: duration}
      output: 1 mb
      source: {splits: 80, split-state: 100 b, assignment: fixed, batch-snapshot: true}
    - {name: sink, parallelism: 8, duration: 20 s, inputs: [{from: source, exchange: all-to-all}]}
faults:
  - {at: 15 s, kill: jobmanager}
expect:
  state: FINISHED
  makespan: {equals: 65 s}
  finished-forgotten: {equals: 0}
  tasks-rerun: {equals: 0}
  lost-work: {equals: 15 s}
  lost-work.running-at-crash: {equals: 15 s}
