# SPDX-License-Identifier: GPL-3.0-or-later
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zookeeper:2181
high-availability.storageDir: hdfs:///flink/ha
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
restart-strategy.type: exponential-delay
