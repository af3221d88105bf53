# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: my-job
about: What does my job lose when its JobManager crashes at 70%?
profile: flink-1.20            # simulate Flink 1.20's recovery
preset: kubernetes             # or kubernetes-standby, yarn-zookeeper, standalone-zookeeper
config:                        # Flink options; or use config-file: PATH
  execution.batch.job-recovery.enabled: true
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
  pekko.remote-fork-join-executor.parallelism-max: 1
  pekko.remote-fork-join-executor.parallelism-min: 1
job:
  stages:                      # duration and output are per subtask
    - name: scan
      parallelism: 400
      duration: {lognormal: {median: 3 min, sigma: 0.4}}
      output: 64 mb
      source: {splits: 4000, batch-snapshot: true}
    - name: join
      parallelism: 200
      duration: {lognormal: {median: 4 min, sigma: 0.4}}
      inputs: [{from: scan, exchange: all-to-all}]
cluster: {workers: 25, slots: 8}
faults:
  - {at: 70%, kill: jobmanager}  # or terminate: jobmanager, for a graceful shutdown
expect:
  outcome: finished            # with no missing or duplicate rows
  lost-work: {at-most: 20 h}
