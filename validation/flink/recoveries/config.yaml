# SPDX-License-Identifier: GPL-3.0-or-later
#
# The options of every run, with the fixes that `advise` gives for crashes.
execution.runtime-mode: BATCH
execution.batch.job-recovery.enabled: true
high-availability.type: zookeeper
high-availability.zookeeper.client.tolerate-suspended-connections: true
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
pekko.remote-fork-join-executor.parallelism-max: 1
pekko.remote-fork-join-executor.parallelism-min: 1

# Small inputs still get several subtasks.
execution.batch.adaptive.auto-parallelism.max-parallelism: 8
execution.batch.adaptive.auto-parallelism.default-source-parallelism: 4
execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 12 kb

# A failover or a failing job ends soon, but the timeouts tolerate a busy machine.
high-availability.zookeeper.client.session-timeout: 10 s
execution.batch.job-recovery.previous-worker.recovery.timeout: 20 s
pekko.ask.timeout: 60 s
restart-strategy.type: fixed-delay
restart-strategy.fixed-delay.attempts: 10
restart-strategy.fixed-delay.delay: 500 ms
