# SPDX-License-Identifier: GPL-3.0-or-later
#
# The configuration of the job `invoices`. The harness replaces the two addresses.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 2
taskmanager.load-balance.mode: SLOTS
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha
restart-strategy.type: fixed-delay
restart-strategy.fixed-delay.attempts: 3

# The inputs are small. These options give them the job graph of large ones.
execution.batch.adaptive.auto-parallelism.max-parallelism: 12
execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 256 b
table.optimizer.join.broadcast-threshold: -1

# Shorter than Flink's defaults (60 s, 30 s, 10 s and 50 s), so that a run takes under two minutes.
high-availability.zookeeper.client.session-timeout: 6 s
execution.batch.job-recovery.previous-worker.recovery.timeout: 10 s
heartbeat.interval: 2 s
heartbeat.timeout: 15 s
