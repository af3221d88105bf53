# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: orders
profile: flink-1.20
job:
  stages:
    - {name: read, parallelism: 160, duration: {lognormal: {median: 20 s, sigma: 0.3}},
       source: {connector: filesystem, splits: 2000, split-state: 300 b, assignment: pull}}
    - {name: join, parallelism: 160, duration: {lognormal: {median: 20 s, sigma: 0.3}},
       inputs: [{from: read}]}
master: {standby: true}                                                       # two JobManagers
cluster: {workers: 8, slots: 2, reconnect: {uniform: {from: 1 s, to: 8 s}}}   # TaskManagers
storage: {profile: hdfs, flush: {lognormal: {median: 20 ms, sigma: 0.5}}}     # of the event log
faults:
  - {name: hdfs-error, every: {exponential: {mean: 1 min}}, fail: ETIMEDOUT, for: 2 s}
  - {name: crash, at: 70%, kill: jobmanager}
config:
  high-availability.type: zookeeper
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 10 s
  job-event.store.write-buffer.flush-interval: 1 s
  execution.batch.job-recovery.previous-worker.recovery.timeout: 30 s
  # Fixes of known issues, from `recoup advise`.
  restart-strategy.type: exponential-delay
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
  pekko.remote-fork-join-executor.parallelism-max: 1
  pekko.remote-fork-join-executor.parallelism-min: 1
