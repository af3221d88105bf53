# SPDX-License-Identifier: GPL-3.0-or-later
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zookeeper:2181
high-availability.storageDir: hdfs:///flink/ha
execution.batch.job-recovery.enabled: true
