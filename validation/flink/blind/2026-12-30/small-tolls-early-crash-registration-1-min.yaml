# SPDX-License-Identifier: GPL-3.0-or-later
#
# The user's configuration of the job `small-tolls`. The harness replaces the quorum and the folder.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
taskmanager.numberOfTaskSlots: 3
taskmanager.memory.managed.size: 128m
resourcemanager.taskmanager-registration.timeout: 5 min
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 127.0.0.1:2181
high-availability.storageDir: file:///flink/ha

# The inputs are small. These options give them the job graph of large ones.
execution.batch.adaptive.auto-parallelism.max-parallelism: 18
execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 128 b
table.optimizer.join.broadcast-threshold: -1

# Keeps finished work when the JobManager is shut down.
# Cost: no shutdown hooks or thread dumps on signals. Up to ten flushes per
# second keep hangs rare. (STOP)
env.java.opts.jobmanager: -Xrs
job-event.store.write-buffer.flush-interval: 100 ms
# Keeps a new JobManager from deleting recovered partitions.
# Cost: a lost registration is retried after 10 s. (REG-TWICE)
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 min
