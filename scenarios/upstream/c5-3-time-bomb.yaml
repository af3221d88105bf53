# SPDX-License-Identifier: GPL-3.0-or-later
#
# BatchJobRecoveryTest.testJobVertexFinishedAndOperatorCoordinatorNotSupportBatchSnapshotAndPartitionNotFound:
# the source's coordinator cannot snapshot, all sources finished: recovery keeps them. But when
# worker 0 dies at 30 s and with it source 0's partition, all 5 sources run again, since their
# coordinator has forgotten everything. Flink does not restart what had consumed the other four
# (hazard H29): middles 1 to 4 go on with inputs that are made again meanwhile.
version: 1
base: base.yaml
name: c5-3-time-bomb
about: Does a finished stage with an unrecovered coordinator restart completely if it later loses a partition?
config: {heartbeat.interval: 500 ms, heartbeat.timeout: 1 s} # noticed while the other middles run
cluster: {restart: 1 s}
job:
  stages:
    - {name: source, parallelism: 5, duration: 10 s, output: 6 mb, source: {splits: 10, split-state: 100 b, assignment: fixed, batch-snapshot: false}}
    - {name: middle, parallelism: 5, duration: 20 s, output: 6 mb, inputs: [{from: source, exchange: pointwise}]}
    - {name: sink, parallelism: auto, duration: 5 s, inputs: [{from: middle, exchange: all-to-all}]}
faults:
  - {at: 15 s, kill: jobmanager}
  - {at: 30 s, kill: taskmanager, target: 0}
expect:
  state: FINISHED
  finished-forgotten: {equals: 0}
  tasks-rerun: {equals: 5}
  findings: [T4, T10, W4]
