# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration of the job `freight`. The harness replaces the cluster ID and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 3
high-availability.type: kubernetes
kubernetes.cluster-id: freight
high-availability.storageDir: file:///flink/ha
restart-strategy.type: exponential-delay

# The inputs are small. These options give them the job graph of large ones.
execution.batch.adaptive.auto-parallelism.max-parallelism: 64
execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 128 b
table.optimizer.join.broadcast-threshold: -1
env.java.opts.jobmanager: -Xrs
job-event.store.write-buffer.flush-interval: 100 ms
high-availability.kubernetes.leader-election.lease-duration: 1 min
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
restart-strategy.exponential-delay.initial-backoff: 10 s
heartbeat.interval: 8 s
heartbeat.timeout: 35 s
high-availability.kubernetes.leader-election.renew-deadline: 30 s
pekko.ask.timeout: 25 s
execution.batch.job-recovery.snapshot.min-pause: 1 s
taskmanager.network.netty.client.connectTimeoutSec: 20
