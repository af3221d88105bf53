# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration before the advice. The harness replaces the quorum and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 4
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha

# The inputs are small, and a run is to take seconds.
execution.batch.adaptive.auto-parallelism.max-parallelism: 128
execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 10 kb
high-availability.zookeeper.client.session-timeout: 6 s

# recoup: allow SINK-TWICE until 2027-12-01, the harness counts duplicate rows
