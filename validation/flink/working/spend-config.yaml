# SPDX-License-Identifier: GPL-3.0-or-later
env:
  java:
    opts:
      jobmanager: -Xrs
jobmanager:
  rpc:
    address: 10.77.0.3
    port: 6123
  memory:
    process:
      size: 1600m
  execution:
    failover-strategy: region
taskmanager:
  numberOfTaskSlots: 3
  memory:
    process:
      size: 1728m
  registration:
    timeout: 1 d
parallelism:
  default: 1
rest:
  address: 10.77.0.3
security.delegation.tokens.enabled: false
high-availability.type: zookeeper
high-availability.zookeeper.quorum: 10.77.0.1:2181
high-availability.zookeeper.client.session-timeout: 20 s
high-availability.storageDir: file:///data/flink/ha
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
execution.batch.job-recovery.snapshot.min-pause: 1 s
execution.batch.adaptive.auto-parallelism.max-parallelism: 18
execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 2 mb
table.optimizer.join.broadcast-threshold: -1
cluster.registration.initial-timeout: 10 s
resourcemanager.taskmanager-registration.timeout: 5 min
restart-strategy.type: exponential-delay
restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
job-event.store.write-buffer.flush-interval: 100 ms
heartbeat.interval: 5 s
heartbeat.timeout: 20 s
