# SPDX-License-Identifier: GPL-3.0-or-later
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zookeeper:2181
high-availability.storageDir: hdfs:///flink/ha
execution.batch.job-recovery.enabled: true

# Fixes of known issues. Each has a cost, which `recoup help RULE` explains.
cluster.registration.initial-timeout: 10 s                               # REG-TWICE
taskmanager.registration.timeout: 1 d                                    # WORKER-TIMER
resourcemanager.taskmanager-registration.timeout: 5 min
restart-strategy.type: exponential-delay                                 # NO-RESTART
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
high-availability.zookeeper.client.tolerate-suspended-connections: true  # ZOOKEEPER-BREAK
env.java.opts.jobmanager: -Xrs                                           # STOP
pekko.remote-fork-join-executor.parallelism-max: 1                       # REPORT-RACE
pekko.remote-fork-join-executor.parallelism-min: 1
