# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration of the job `ratings`. The harness replaces the quorum and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 3
parallelism.default: 60
execution.batch.adaptive.auto-parallelism.enabled: false
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha
restart-strategy.type: exponential-delay
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
env.java.opts.jobmanager: -Xrs
job-event.store.write-buffer.flush-interval: 100 ms
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
pekko.ask.timeout: 25 s
execution.batch.job-recovery.snapshot.min-pause: 500 ms
