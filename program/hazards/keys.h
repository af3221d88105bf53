// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Flink options that conditions and remedies refer to.
#ifndef RECOUP_HAZARDS_KEYS_H
#define RECOUP_HAZARDS_KEYS_H

#define KEY_HA_TYPE "high-availability.type"
#define KEY_STORAGE_DIR "high-availability.storageDir"
#define KEY_QUORUM "high-availability.zookeeper.quorum"
#define KEY_CLUSTER_ID "kubernetes.cluster-id"
#define KEY_HA_CLUSTER_ID "high-availability.cluster-id"
#define KEY_LEASE "high-availability.kubernetes.leader-election.lease-duration"
#define KEY_LEASE_RETRY "high-availability.kubernetes.leader-election.retry-period"
#define KEY_RENEW_DEADLINE "high-availability.kubernetes.leader-election.renew-deadline"
#define KEY_SESSION_TIMEOUT "high-availability.zookeeper.client.session-timeout"
#define KEY_TOLERATE "high-availability.zookeeper.client.tolerate-suspended-connections"
#define KEY_YARN_ATTEMPTS "yarn.application-attempts"
#define KEY_YARN_INTERVAL "yarn.application-attempt-failures-validity-interval"
#define KEY_HEARTBEAT_TIMEOUT "heartbeat.timeout"
#define KEY_HEARTBEAT_INTERVAL "heartbeat.interval"
#define KEY_ASK_TIMEOUT "pekko.ask.timeout"

#define KEY_RECOVERY "execution.batch.job-recovery.enabled"
#define KEY_SCHEDULER "jobmanager.scheduler"
#define KEY_SHUFFLE_MODE "execution.batch-shuffle-mode"
#define KEY_SHUFFLE_SERVICE "shuffle-service-factory.class"
#define KEY_MIN_PAUSE "execution.batch.job-recovery.snapshot.min-pause"
#define KEY_WORKER_WAIT "execution.batch.job-recovery.previous-worker.recovery.timeout"
#define KEY_FLUSH_INTERVAL "job-event.store.write-buffer.flush-interval"
#define KEY_INITIAL_TIMEOUT "cluster.registration.initial-timeout"
#define KEY_RETENTION "taskmanager.registration.timeout"
#define KEY_BUFFER_SIZE "job-event.store.write-buffer.size"
// How a scenario gives the TaskManagers their own value of KEY_RECOVERY.
#define KEY_WORKER_RECOVERY "recoup.worker.recovery-enabled"

#define KEY_AUTO_PARALLELISM "execution.batch.adaptive.auto-parallelism.enabled"
#define KEY_MAX_PARALLELISM "execution.batch.adaptive.auto-parallelism.max-parallelism"
#define KEY_DEFAULT_PARALLELISM "parallelism.default"

#define KEY_CONNECT_TIMEOUT "taskmanager.network.netty.client.connectTimeoutSec"
#define KEY_RELEASE_PARTITIONS "jobmanager.partition.release-during-job-execution"

#define KEY_RESTART "restart-strategy.type"
#define KEY_FIXED_DELAY "restart-strategy.fixed-delay.delay"
#define KEY_RATE_DELAY "restart-strategy.failure-rate.delay"
#define KEY_INITIAL_BACKOFF "restart-strategy.exponential-delay.initial-backoff"
#define KEY_MAX_BACKOFF "restart-strategy.exponential-delay.max-backoff"

#endif
