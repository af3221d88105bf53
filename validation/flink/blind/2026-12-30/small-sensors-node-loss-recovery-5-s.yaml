# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration of the job `small-sensors`. The harness replaces the quorum and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
# About 74% less lost work. Cost: 62% more bytes. (TUNING)
execution.batch.job-recovery.snapshot.min-pause: 0 s
taskmanager.numberOfTaskSlots: 3
taskmanager.memory.managed.size: 48m
# Keeps TaskManagers from dropping partitions after a recovery.
# Cost: unused partitions and TaskManagers can stay for 1 d. (WORKER-TIMER)
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
parallelism.default: 18
execution.batch.adaptive.auto-parallelism.enabled: false
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha
restart-strategy.type: exponential-delay
# Lets the job continue after it loses a TaskManager.
# Cost: sinks must tolerate retries. (NO-RESTART)
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30

# Without this line, `advise --write` omits the fixes that let the job survive a failure.
# recoup: allow SINK-TWICE until 2027-12-01, the harness checks the output rows

# Keeps finished work when the JobManager is shut down.
# Cost: no shutdown hooks or thread dumps on signals. Up to ten flushes per
# second keep hangs rare. (STOP)
env.java.opts.jobmanager: -Xrs
job-event.store.write-buffer.flush-interval: 100 ms
# Keeps a new JobManager from deleting recovered partitions.
# Cost: a lost registration is retried after 10 s. (REG-TWICE)
cluster.registration.initial-timeout: 10 s
execution.batch.job-recovery.previous-worker.recovery.timeout: 5 s
