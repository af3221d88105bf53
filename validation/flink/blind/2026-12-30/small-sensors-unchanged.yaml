# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration of the job `small-sensors`. The harness replaces the quorum and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 3
taskmanager.memory.managed.size: 48m
parallelism.default: 18
execution.batch.adaptive.auto-parallelism.enabled: false
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha
restart-strategy.type: exponential-delay
restart-strategy.exponential-delay.attempts-before-reset-backoff: 5

# Without this line, `advise --write` omits the fixes that let the job survive a failure.
# recoup: allow SINK-TWICE until 2027-12-01, the harness checks the output rows
