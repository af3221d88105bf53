# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration of the job `small-tolls`. The harness replaces the quorum and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 3
taskmanager.memory.managed.size: 128m
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha
restart-strategy.type: fixed-delay
restart-strategy.fixed-delay.attempts: 3
restart-strategy.fixed-delay.delay: 10 s

# The inputs are small. These options give them the job graph of large ones.
execution.batch.adaptive.auto-parallelism.max-parallelism: 18
execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 128 b
table.optimizer.join.broadcast-threshold: -1
