# SPDX-License-Identifier: GPL-3.0-or-later
execution.target: yarn-application
execution.runtime-mode: BATCH
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk.example:2181
high-availability.storageDir: hdfs://namenode.example/flink/ha
high-availability.zookeeper.client.tolerate-suspended-connections: true
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
restart-strategy.type: exponential-delay
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
env.java.opts.jobmanager: -Xrs
pekko.remote-fork-join-executor.parallelism-max: 1
pekko.remote-fork-join-executor.parallelism-min: 1
parallelism.default: 32
