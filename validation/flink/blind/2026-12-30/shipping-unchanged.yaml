# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration of the job `shipping`. The harness replaces the quorum and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 1
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha
execution.batch.adaptive.auto-parallelism.max-parallelism: 16
