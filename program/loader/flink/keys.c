// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of Flink's keys. A key below a prefix that Recoup models must stand here, or it is
// taken for a slip of the hand; any other may be missing.
#include "loader/flink_keys.h"

#include <string.h>

#include "loader/flink_memory.h"
#include "loader/loader.h"
#include "loader/vocabulary.h"
#include "sim/law.h"
#include "sim/time_units.h"

#define NONE SIZE_MAX
#define DRAFT(field) offsetof(struct scenario_draft, field)
#define CONFIG(field) offsetof(struct scenario_draft, config.field)
#define TIME_MAX SIM_LAW_MAX
#define ONE SIM_LAW_NANO

// A key that Recoup applies, one that it only warns about, and one that changes nothing here.
#define APPLIED(key, type, choices, min, max, fallback, field, doc, class)                         \
    .option = {                                                                                    \
        SCENARIO_SECTION_CONFIG, key, type, choices, min, max, fallback, 0, field, NONE, doc,      \
        "Flink 1.20 " class}
#define NOT_MODELLED(key, fallback, doc, class)                                                    \
    .option = {SCENARIO_SECTION_CONFIG,                                                            \
               key,                                                                                \
               SCENARIO_TEXT,                                                                      \
               NULL,                                                                               \
               0,                                                                                  \
               0,                                                                                  \
               fallback,                                                                           \
               SCENARIO_NOT_MODELLED,                                                              \
               NONE,                                                                               \
               NONE,                                                                               \
               doc,                                                                                \
               "Flink 1.20 " class}
// Most jobs do not speculate, so these defaults are no part of a scenario's identity.
#define SPECULATIVE(key, type, min, max, fallback, field, doc, class)                              \
    .option = {SCENARIO_SECTION_CONFIG,   key,  type, NULL, min, max, fallback, SCENARIO_UNKEYED,  \
               CONFIG(speculation.field), NONE, doc,  "Flink 1.20 " class}
#define MEMORY(key, min, doc)                                                                      \
    APPLIED(SCENARIO_MEMORY_PREFIX key, SCENARIO_SIZE, NULL, min, INT64_C(1) << 50, NULL, NONE,    \
            doc, "JobManagerOptions"),                                                             \
        .bind = scenario_flink_bind_memory
#define NO_EFFECT(key, doc)                                                                        \
    .option = {SCENARIO_SECTION_CONFIG, key,  SCENARIO_TEXT, NULL, 0,           0, NULL,           \
               SCENARIO_NO_EFFECT,      NONE, NONE,          doc,  "Flink 1.20"}

static const struct scenario_flink_key rows[] = {
    // --- Flink's keys that are applied -----------------------------------------------------------
    {APPLIED("execution.batch.job-recovery.enabled", SCENARIO_BOOLEAN, NULL, 0, 0, "false",
             CONFIG(options.recovery_enabled), "Enables job recovery.", "BatchExecutionOptions"),
     .since = FLINK_1_20},
    {APPLIED("execution.batch.job-recovery.snapshot.min-pause", SCENARIO_DURATION, NULL, 0,
             TIME_MAX, "3 min", CONFIG(options.snapshot_min_pause_ns),
             "Minimum time between snapshots within a stage.", "BatchExecutionOptions"),
     .since = FLINK_1_20},
    {APPLIED("execution.batch.job-recovery.previous-worker.recovery.timeout", SCENARIO_DURATION,
             NULL, 0, TIME_MAX, "30 s", CONFIG(options.worker_recovery_timeout_ns),
             "How long a new JobManager waits for TaskManagers to report partitions.",
             "BatchExecutionOptions"),
     .since = FLINK_1_20},
    {APPLIED("job-event.store.write-buffer.size", SCENARIO_SIZE, NULL, 1, INT64_C(1) << 40, "1 mb",
             CONFIG(options.write_buffer_bytes), "Size of the event log's write buffer.",
             "JobEventStoreOptions"),
     .since = FLINK_1_20},
    {APPLIED("job-event.store.write-buffer.flush-interval", SCENARIO_DURATION, NULL, 1, TIME_MAX,
             "1 s", CONFIG(options.flush_interval_ns), "Flush interval of the write buffer.",
             "JobEventStoreOptions"),
     .since = FLINK_1_20},
    {APPLIED("heartbeat.interval", SCENARIO_DURATION, NULL, 1, TIME_MAX, "10 s",
             CONFIG(timeouts.heartbeat_interval_ns), "Interval between heartbeats.",
             "HeartbeatManagerOptions"),
     .units_since = FLINK_1_20},
    {APPLIED("heartbeat.timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, "50 s",
             CONFIG(timeouts.heartbeat_timeout_ns),
             "Time without a heartbeat after which a process counts as lost.",
             "HeartbeatManagerOptions"),
     .units_since = FLINK_1_20},
    {APPLIED("heartbeat.rpc-failure-threshold", SCENARIO_SIGNED32, NULL, -1, INT32_MAX, "2",
             CONFIG(timeouts.heartbeat_rpc_failures),
             "Failed heartbeat calls after which a process counts as lost; -1 disables this.",
             "HeartbeatManagerOptions")},
    {APPLIED("high-availability.type", SCENARIO_SPECIAL,
             "NONE, zookeeper, kubernetes or a factory class", 0, 0, "NONE", NONE,
             "The high-availability service. It sets ha.", "HighAvailabilityOptions"),
     .old = "recovery.mode|high-availability", .bind = scenario_flink_bind_ha_type,
     .since = FLINK_1_17, .read = scenario_flink_read_ha_type},
    {APPLIED("high-availability.storageDir", SCENARIO_TEXT, NULL, 0, 0, NULL, NONE,
             "Location of the event log. Its scheme sets storage.", "HighAvailabilityOptions"),
     .old = "high-availability.zookeeper.storageDir|recovery.zookeeper.storageDir",
     .bind = scenario_flink_bind_storage_dir},
    {APPLIED("high-availability.zookeeper.client.session-timeout", SCENARIO_DURATION, NULL, 1,
             TIME_MAX, "60 s", CONFIG(ha.session_timeout_ns),
             "Requested ZooKeeper session timeout. The server may grant less.",
             "HighAvailabilityOptions"),
     .old = "recovery.zookeeper.client.session-timeout", .units_since = FLINK_1_20},
    {APPLIED("high-availability.kubernetes.leader-election.lease-duration", SCENARIO_DURATION, NULL,
             1, TIME_MAX, "15 s", CONFIG(ha.lease_duration_ns),
             "How long a lease lasts without renewal.", "KubernetesHighAvailabilityOptions")},
    {APPLIED("high-availability.kubernetes.leader-election.renew-deadline", SCENARIO_DURATION, NULL,
             1, TIME_MAX, "15 s", CONFIG(ha.renew_deadline_ns),
             "How long a leader tries to renew its lease.", "KubernetesHighAvailabilityOptions")},
    {APPLIED("high-availability.kubernetes.leader-election.retry-period", SCENARIO_DURATION, NULL,
             1, TIME_MAX, "5 s", CONFIG(ha.retry_period_ns),
             "Interval between attempts to renew or acquire the lease.",
             "KubernetesHighAvailabilityOptions")},
    {APPLIED("cluster.registration.initial-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, "100 ms",
             CONFIG(timeouts.registration_initial_timeout_ns),
             "Timeout of the first registration attempt. It doubles with each retry.",
             "ClusterOptions"),
     .units_since = FLINK_1_20},
    {APPLIED("cluster.registration.max-timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, "30 s",
             CONFIG(timeouts.registration_max_timeout_ns), "Maximum registration timeout.",
             "ClusterOptions"),
     .units_since = FLINK_1_20},
    {APPLIED("cluster.registration.error-delay", SCENARIO_DURATION, NULL, 0, TIME_MAX, "10 s",
             CONFIG(timeouts.registration_error_delay_ns), "Delay after a registration error.",
             "ClusterOptions"),
     .units_since = FLINK_1_20},
    {APPLIED("cluster.registration.refused-registration-delay", SCENARIO_DURATION, NULL, 0,
             TIME_MAX, "30 s", CONFIG(timeouts.registration_refused_delay_ns),
             "Delay after a rejected registration.", "ClusterOptions"),
     .units_since = FLINK_1_20},
    {APPLIED("taskmanager.registration.timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, "5 min",
             CONFIG(timeouts.worker_registration_timeout_ns),
             "How long a TaskManager tries to register, and keeps partitions without a JobManager.",
             "TaskManagerOptions"),
     .old = "taskmanager.maxRegistrationDuration"},
    {APPLIED("taskmanager.slot.timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, "10 s",
             CONFIG(timeouts.slot_timeout_ns),
             "How long a TaskManager keeps slots for a lost JobManager.", "TaskManagerOptions"),
     .old = "pekko.ask.timeout"},
    {APPLIED("pekko.ask.timeout", SCENARIO_DURATION, NULL, 1, TIME_MAX, "10 s",
             CONFIG(timeouts.ask_timeout_ns),
             "How long a split request or a registration waits for a paused process or a replay. "
             "The caller's value counts, which for these calls is the TaskManagers'.",
             "RpcOptions"),
     .old = "akka.ask.timeout", .since = FLINK_1_18},
    {APPLIED("high-availability.zookeeper.client.tolerate-suspended-connections", SCENARIO_BOOLEAN,
             NULL, 0, 0, "false", CONFIG(ha.tolerates_suspended),
             "Whether a leader survives a closed connection while its session lasts.",
             "HighAvailabilityOptions")},
    {APPLIED("jobmanager.partition.release-during-job-execution", SCENARIO_BOOLEAN, NULL, 0, 0,
             "true", CONFIG(release_partitions),
             "Whether consumed partitions are released while the job runs.", "JobManagerOptions")},
    {APPLIED("execution.batch.adaptive.auto-parallelism.enabled", SCENARIO_BOOLEAN, NULL, 0, 0,
             "true", CONFIG(auto_parallelism.enabled),
             "Whether data volumes determine the parallelism of auto stages.",
             "BatchExecutionOptions"),
     .since = FLINK_1_17},
    {APPLIED("execution.batch.adaptive.auto-parallelism.min-parallelism", SCENARIO_COUNT32, NULL, 1,
             RECOUP_PARALLELISM_MAX, "1", CONFIG(auto_parallelism.min),
             "Minimum adaptive parallelism.", "BatchExecutionOptions"),
     .old = "jobmanager.adaptive-batch-scheduler.min-parallelism", .since = FLINK_1_17},
    {APPLIED("execution.batch.adaptive.auto-parallelism.max-parallelism", SCENARIO_COUNT32, NULL, 1,
             RECOUP_PARALLELISM_MAX, "128", CONFIG(auto_parallelism.max),
             "Maximum adaptive parallelism. If it is not set, parallelism.default takes its place.",
             "BatchExecutionOptions"),
     .old = "jobmanager.adaptive-batch-scheduler.max-parallelism",
     .bind = scenario_flink_bind_max_parallelism, .since = FLINK_1_17},
    {APPLIED("execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task", SCENARIO_SIZE,
             NULL, 1, INT64_C(1) << 60, "16 mb", CONFIG(auto_parallelism.bytes_per_subtask),
             "Target input size per subtask.", "BatchExecutionOptions"),
     .old = "jobmanager.adaptive-batch-scheduler.avg-data-volume-per-task", .since = FLINK_1_17,
     .default_since = FLINK_1_17, .earlier_default = "1 gb"},
    {APPLIED("execution.batch.adaptive.auto-parallelism.default-source-parallelism",
             SCENARIO_COUNT32, NULL, 1, RECOUP_PARALLELISM_MAX, NULL,
             CONFIG(auto_parallelism.default_source_parallelism),
             "Parallelism of auto sources. The default is the maximum.", "BatchExecutionOptions"),
     .old = "jobmanager.adaptive-batch-scheduler.default-source-parallelism", .since = FLINK_1_17,
     .default_since = FLINK_1_19, .earlier_default = "1"},
    {APPLIED("restart-strategy.type", SCENARIO_SPECIAL,
             "none, fixed-delay, failure-rate or exponential-delay", 0, 0, "none", NONE,
             "The restart strategy after a task failure.", "RestartStrategyOptions"),
     .old = "restart-strategy", .bind = scenario_flink_bind_restart_type, .since = FLINK_1_17,
     .words = "none|off|disable|fixed-delay|fixeddelay|failure-rate|failurerate|"
              "exponential-delay|exponentialdelay"},
    {APPLIED("restart-strategy.fixed-delay.attempts", SCENARIO_COUNT32, NULL, 0, UINT32_MAX, "1",
             DRAFT(fixed_attempts), "Restarts before the job fails.", "RestartStrategyOptions")},
    {APPLIED("restart-strategy.fixed-delay.delay", SCENARIO_DURATION, NULL, 0, TIME_MAX, "1 s",
             DRAFT(fixed_delay_ns), "Delay before a restart.", "RestartStrategyOptions")},
    {APPLIED("restart-strategy.failure-rate.max-failures-per-interval", SCENARIO_COUNT32, NULL, 1,
             UINT32_MAX, "1", DRAFT(rate_failures),
             "Failures in one interval before the job fails.", "RestartStrategyOptions")},
    {APPLIED("restart-strategy.failure-rate.failure-rate-interval", SCENARIO_DURATION, NULL, 1,
             TIME_MAX, "1 min", DRAFT(rate_interval_ns), "The interval for counting failures.",
             "RestartStrategyOptions")},
    {APPLIED("restart-strategy.failure-rate.delay", SCENARIO_DURATION, NULL, 0, TIME_MAX, "1 s",
             DRAFT(rate_delay_ns), "Delay before a restart.", "RestartStrategyOptions")},
    {APPLIED("restart-strategy.exponential-delay.initial-backoff", SCENARIO_DURATION, NULL, 1,
             TIME_MAX, "1 s", DRAFT(exponential_initial_ns), "First restart delay.",
             "RestartStrategyOptions")},
    {APPLIED("restart-strategy.exponential-delay.max-backoff", SCENARIO_DURATION, NULL, 1, TIME_MAX,
             "1 min", DRAFT(exponential_max_ns), "Maximum restart delay.",
             "RestartStrategyOptions"),
     .default_since = FLINK_1_19, .earlier_default = "5 min"},
    {APPLIED("restart-strategy.exponential-delay.backoff-multiplier", SCENARIO_DECIMAL, NULL, ONE,
             1000 * ONE, "1.5", DRAFT(exponential_multiplier_nano), "Growth factor of the delay.",
             "RestartStrategyOptions"),
     .default_since = FLINK_1_19, .earlier_default = "2"},
    {APPLIED("restart-strategy.exponential-delay.reset-backoff-threshold", SCENARIO_DURATION, NULL,
             1, TIME_MAX, "1 h", DRAFT(exponential_threshold_ns),
             "Time without failures after which the delay is reset.", "RestartStrategyOptions")},
    {APPLIED("restart-strategy.exponential-delay.attempts-before-reset-backoff", SCENARIO_SPECIAL,
             "integer or infinite", 0, INT32_MAX, "infinite", NONE,
             "Restarts before the job fails, counted since the last reset.",
             "RestartStrategyOptions"),
     .bind = scenario_flink_bind_attempts, .since = FLINK_1_19,
     .read = scenario_flink_read_attempts},

    {APPLIED("parallelism.default", SCENARIO_SIGNED32, NULL, -1, RECOUP_PARALLELISM_MAX, NULL, NONE,
             "Parallelism of `auto` stages if auto-parallelism is disabled, and otherwise their "
             "upper bound unless max-parallelism is set (default 1). With -1, they are always "
             "adaptive, up to 128.",
             "AdaptiveBatchSchedulerFactory"),
     .bind = scenario_flink_bind_default_parallelism, .read = scenario_flink_read_parallelism},
    {APPLIED(SCENARIO_SQL_PARALLELISM_KEY, SCENARIO_SIGNED32, NULL, -1, RECOUP_PARALLELISM_MAX,
             NULL, NONE,
             "Overrides parallelism.default for SQL jobs, unless it is -1. Recoup assumes that a "
             "job with this option is a SQL job.",
             "ExecutionConfigOptions"),
     .bind = scenario_flink_bind_default_parallelism, .read = scenario_flink_read_parallelism,
     .implied_default = "-1"},
    {APPLIED("jobmanager.scheduler", SCENARIO_SPECIAL, "AdaptiveBatch, Adaptive or Default", 0, 0,
             NULL, NONE, "The scheduler. Default does not support job recovery.",
             "DefaultSlotPoolServiceSchedulerFactory"),
     .bind = scenario_flink_bind_scheduler, .words = "Default|Ng|Adaptive|AdaptiveBatch",
     .implied_default = "AdaptiveBatch"},
    {APPLIED("execution.batch-shuffle-mode", SCENARIO_SPECIAL, "ALL_EXCHANGES_BLOCKING, ...", 0, 0,
             NULL, NONE,
             "The exchange mode. Pipelined exchanges recover nothing, nor do hybrid ones from "
             "Flink 2.0.",
             "ExecutionOptions"),
     .bind = scenario_flink_bind_shuffle_mode,
     .words = "ALL_EXCHANGES_BLOCKING|ALL_EXCHANGES_PIPELINED|ALL_EXCHANGES_HYBRID_FULL|"
              "ALL_EXCHANGES_HYBRID_SELECTIVE",
     .implied_default = "ALL_EXCHANGES_BLOCKING"},
    {APPLIED(SCENARIO_CONSTRAINT_KEY, SCENARIO_SPECIAL,
             "UNFINISHED_PRODUCERS, ONLY_FINISHED_PRODUCERS or ALL_PRODUCERS_FINISHED", 0, 0, NULL,
             NONE,
             "When the consumers of a hybrid shuffle start. With the first value, which is the "
             "default, a recovered job hangs on Flink 1.20. Speculative execution makes the second "
             "value the default.",
             "JobManagerOptions"),
     .bind = scenario_flink_bind_hybrid_constraint, .since = FLINK_1_17,
     .words = "UNFINISHED_PRODUCERS|ONLY_FINISHED_PRODUCERS|ALL_PRODUCERS_FINISHED"},
    {APPLIED(
         "shuffle-service-factory.class", SCENARIO_SPECIAL, "a class", 0, 0, NULL, NONE,
         "The shuffle service. Only the built-in one supports recovery. With a "
         "RemoteShuffleServiceFactory such as Celeborn's, partitions survive their TaskManager.",
         "ShuffleServiceOptions"),
     .bind = scenario_flink_bind_shuffle_service},
    {APPLIED(SCENARIO_REMOTE_TIER_KEY, SCENARIO_SPECIAL, "a class", 0, 0, NULL, NONE,
             "An external tier of the hybrid shuffle, such as Celeborn's. Its partitions survive "
             "their TaskManager, but job recovery fails the job.",
             "NettyShuffleEnvironmentOptions"),
     .bind = scenario_flink_bind_remote_tier, .since = FLINK_1_20},
    {.option = {SCENARIO_SECTION_CONFIG, SCENARIO_RESTART_FAILED_KEY, SCENARIO_BOOLEAN, NULL, 0, 0,
                NULL, 0, CONFIG(resubmits_failed), NONE,
                "Whether the Kubernetes operator submits a FAILED job again, which repeats the "
                "rows that the job has left.",
                "Flink Kubernetes operator 1.16 KubernetesOperatorConfigOptions"},
     .implied_default = "false"},
    {APPLIED("yarn.application-attempts", SCENARIO_COUNT32, NULL, 1, INT32_MAX, NULL, NONE,
             "YARN: how often the JobManager may start (default 2, or 1 without HA).",
             "YarnConfigOptions"),
     .bind = scenario_flink_bind_yarn_attempts, .implied_default = "2"},
    {APPLIED("yarn.application-attempt-failures-validity-interval", SCENARIO_SPECIAL,
             "duration or -1", 0, TIME_MAX, NULL, NONE,
             "YARN: how long a failure counts as an attempt (default 10 s); -1 means indefinitely.",
             "YarnConfigOptions"),
     .bind = scenario_flink_bind_yarn_interval, .units_since = FLINK_VERSIONS,
     .read = scenario_flink_read_yarn_interval, .implied_default = "10000"},
    {MEMORY("heap.size", 1,
            "The JobManager's heap. A run that needs more fails. If no option determines the "
            "heap, runs only warn, and advice fits 1 gb.")},
    {MEMORY("flink.size", 1, "The heap plus the off-heap memory.")},
    {MEMORY("process.size", 1,
            "All memory of the JobManager; 1600m give a heap of 1 gb. A FlinkDeployment sets it "
            "from jobManager.resource.memory.")},
    {APPLIED(SCENARIO_OLD_MEMORY_KEY, SCENARIO_SIZE, NULL, 1, INT64_C(1) << 50, NULL, NONE,
             "Flink 1.x: process.size on YARN and native Kubernetes, and otherwise heap.size.",
             "JobManagerOptions"),
     .bind = scenario_flink_bind_old_memory, .until = FLINK_2_0},
    {MEMORY("off-heap.size", 0, "Part of flink.size and process.size (default 128 mb)."),
     .implied_default = "128 mb"},
    {MEMORY("jvm-metaspace.size", 0, "Part of process.size (default 256 mb)."),
     .implied_default = "256 mb"},
    {MEMORY("jvm-overhead.min", 0, "The smallest JVM overhead (default 192 mb)."),
     .implied_default = "192 mb"},
    {MEMORY("jvm-overhead.max", 0, "The largest JVM overhead (default 1 gb)."),
     .implied_default = "1 gb"},
    {APPLIED(SCENARIO_MEMORY_PREFIX "jvm-overhead.fraction", SCENARIO_DECIMAL, NULL, 0, ONE, NULL,
             NONE, "The JVM overhead as a part of process.size (default 0.1).",
             "JobManagerOptions"),
     .bind = scenario_flink_bind_memory, .implied_default = "0.1"},
    {APPLIED(SCENARIO_FRAME_KEY, SCENARIO_SPECIAL, "a size such as 20m or 20971520b", 0, 0, NULL,
             NONE, "The largest message, and so the largest partition report (default 10m).",
             "RpcOptions"),
     .old = "akka.framesize", .bind = scenario_flink_bind_frame_size, .since = FLINK_1_18,
     .read = scenario_frame_size_read, .implied_default = "10m"},
    {APPLIED(SCENARIO_REMOTE_THREADS_MAX_KEY, SCENARIO_COUNT32, NULL, 1, INT32_MAX, NULL, NONE,
             "The most threads for remote messages (default 16). 1 prevents REPORT-RACE.",
             "RpcOptions"),
     .bind = scenario_flink_bind_remote_threads, .since = FLINK_1_19, .implied_default = "16"},
    {NO_EFFECT(SCENARIO_REMOTE_THREADS_MIN_KEY, "The fewest such threads; the maximum prevails."),
     .is_advised = true, .since = FLINK_1_19},
    {APPLIED(SCENARIO_SLOT_LIMIT_KEY, SCENARIO_COUNT32, NULL, 1, INT32_MAX, NULL, NONE,
             "The most slots of the cluster. A larger `cluster` is reduced to it.",
             "ResourceManagerOptions"),
     .bind = scenario_flink_bind_slot_limit},
    {SPECULATIVE(SCENARIO_SPECULATION_KEY, SCENARIO_BOOLEAN, 0, 0, "false", enabled,
                 "Starts copies of slow subtasks.", "BatchExecutionOptions"),
     .old = "jobmanager.adaptive-batch-scheduler.speculative.enabled", .since = FLINK_1_17},
    {SPECULATIVE("execution.batch.speculative.max-concurrent-executions", SCENARIO_COUNT32, 0,
                 INT32_MAX, "2", attempts_max, "Concurrent attempts per subtask.",
                 "BatchExecutionOptions"),
     .old = "jobmanager.adaptive-batch-scheduler.speculative.max-concurrent-executions",
     .since = FLINK_1_17},
    {SPECULATIVE(SCENARIO_BLOCK_DURATION_KEY, SCENARIO_DURATION, 0, TIME_MAX, "1 min", block_ns,
                 "How long a node with a slow attempt gets no new ones; 0 s disables this.",
                 "BatchExecutionOptions"),
     .old = "jobmanager.adaptive-batch-scheduler.speculative.block-slow-node-duration",
     .since = FLINK_1_17},
    {SPECULATIVE(SCENARIO_CHECK_INTERVAL_KEY, SCENARIO_DURATION, NS_PER_MS, TIME_MAX, "1 s",
                 check_interval_ns, "Interval between checks for slow attempts.",
                 "SlowTaskDetectorOptions")},
    {SPECULATIVE(SCENARIO_LOWER_BOUND_KEY, SCENARIO_DURATION, 0, TIME_MAX, "1 min", lower_bound_ns,
                 "No attempt is slow before this time.", "SlowTaskDetectorOptions")},
    {SPECULATIVE("slow-task-detector.execution-time.baseline-ratio", SCENARIO_DECIMAL, 0, ONE - 1,
                 "0.75", ratio_nano, "Share of a stage that must finish before any check.",
                 "SlowTaskDetectorOptions")},
    {SPECULATIVE("slow-task-detector.execution-time.baseline-multiplier", SCENARIO_DECIMAL, 1,
                 1000000 * ONE, "1.5", multiplier_nano,
                 "An attempt is slow at this multiple of that share's median time per byte.",
                 "SlowTaskDetectorOptions")},

    // --- Flink's keys that change recovery but are not modelled ----------------------------------
    {NOT_MODELLED("slotmanager.max-total-resource.cpu", NULL, "A limit on the TaskManagers' CPUs.",
                  "ResourceManagerOptions")},
    {NOT_MODELLED("slotmanager.max-total-resource.memory", NULL,
                  "A limit on the TaskManagers' memory.", "ResourceManagerOptions")},
    {NOT_MODELLED("restart-strategy.exponential-delay.jitter-factor", "0.1",
                  "Random variation of restart delays.", "RestartStrategyOptions")},
    {NOT_MODELLED("high-availability.zookeeper.client.connection-timeout", "15 s",
                  "ZooKeeper connection timeout.", "HighAvailabilityOptions"),
     .old = "recovery.zookeeper.client.connection-timeout"},
    {NOT_MODELLED("high-availability.zookeeper.client.retry-wait", "5 s",
                  "Delay between connection attempts.", "HighAvailabilityOptions"),
     .old = "recovery.zookeeper.client.retry-wait"},
    {NOT_MODELLED("high-availability.zookeeper.client.max-retry-wait", "60 s",
                  "Maximum delay between connection attempts.", "HighAvailabilityOptions"),
     .since = FLINK_2_2, .since_patch = {[FLINK_2_0] = 1, [FLINK_2_1] = 1}},
    {NOT_MODELLED("high-availability.zookeeper.client.max-retry-attempts", "3",
                  "Number of connection attempts.", "HighAvailabilityOptions"),
     .old = "recovery.zookeeper.client.max-retry-attempts"},
    {NOT_MODELLED("slot.request.timeout", "300 s", "Timeout of a slot request.",
                  "JobManagerOptions")},
    {NOT_MODELLED("slot.idle.timeout", "50 s", "Time until an idle slot is released.",
                  "JobManagerOptions")},
    {NOT_MODELLED("resourcemanager.taskmanager-timeout", "30 s",
                  "Time until an idle TaskManager is released.", "ResourceManagerOptions"),
     .old = "slotmanager.taskmanager-timeout"},
    {NOT_MODELLED("cluster.io-pool.size", NULL, "Threads that write events.", "ClusterOptions")},
    {NOT_MODELLED("cluster.services.shutdown-timeout", "30 s", "Timeout of a graceful shutdown.",
                  "ClusterOptions")},
    {NOT_MODELLED("task.cancellation.interval", "30 s", "Delay between attempts to cancel a task.",
                  "TaskManagerOptions"),
     .old = "task.cancellation-interval"},
    {NOT_MODELLED("task.cancellation.timeout", "180 s",
                  "Time until a task that ignores cancellation kills its TaskManager.",
                  "TaskManagerOptions")},
    {NOT_MODELLED("jobmanager.execution.failover-strategy", "region",
                  "Which tasks restart together; Recoup models region.", "JobManagerOptions")},
    {APPLIED("taskmanager.network.request-backoff.initial", SCENARIO_DURATION, NULL, 0, TIME_MAX,
             "100 ms", CONFIG(timeouts.request_backoff_initial_ns),
             "First delay before a missing partition is requested again.",
             "NettyShuffleEnvironmentOptions"),
     .old = "taskmanager.net.request-backoff.initial", .units_since = FLINK_VERSIONS},
    {APPLIED("taskmanager.network.request-backoff.max", SCENARIO_DURATION, NULL, 0, TIME_MAX,
             "10 s", CONFIG(timeouts.request_backoff_max_ns),
             "Maximum of that delay. The task then fails.", "NettyShuffleEnvironmentOptions"),
     .old = "taskmanager.net.request-backoff.max", .units_since = FLINK_VERSIONS},
    {APPLIED("taskmanager.network.netty.client.connectTimeoutSec", SCENARIO_COUNT32, NULL, 0,
             INT32_MAX, "120", CONFIG(timeouts.connect_timeout_s),
             "Seconds until a new connection to a lost node fails.",
             "NettyShuffleEnvironmentOptions"),
     .old = "taskmanager.net.client.connectTimeoutSec"},

    {NOT_MODELLED("cluster.evenly-spread-out-slots", "false",
                  "Spreads subtasks over all TaskManagers.", "ClusterOptions"),
     .until = FLINK_2_0},
    {NOT_MODELLED("taskmanager.load-balance.mode", "NONE",
                  "Spreads subtasks over all TaskManagers.", "TaskManagerOptions"),
     .since = FLINK_1_19},
    // --- Flink's keys below a modelled prefix that change nothing here ---------------------------
    {NO_EFFECT("high-availability.cluster-id", "Name of the cluster."),
     .old = "high-availability.zookeeper.path.namespace|recovery.zookeeper.path.namespace"},
    {NO_EFFECT("resourcemanager.taskmanager-registration.timeout",
               "When a TaskManager pod or container that never registers is replaced."),
     .is_advised = true},
    {NO_EFFECT("high-availability.jobmanager.port", "Port of the JobManager."),
     .old = "recovery.jobmanager.port"},
    {NO_EFFECT("high-availability.job.delay", "Has no effect in Flink either."),
     .old = "recovery.job.delay", .until = FLINK_2_0},
    {NO_EFFECT("high-availability.use-old-ha-services", "Choice between two implementations."),
     .until = FLINK_1_16},
    {NO_EFFECT("high-availability.zookeeper.quorum", "ZooKeeper's addresses."),
     .old = "recovery.zookeeper.quorum", .is_advised = true},
    {NO_EFFECT("high-availability.zookeeper.path.root", "Paths in ZooKeeper."),
     .old = "recovery.zookeeper.path.root"},
    {NO_EFFECT("high-availability.zookeeper.path.jobgraphs", "Paths in ZooKeeper."),
     .until = FLINK_2_0},
    {NO_EFFECT("high-availability.zookeeper.path.running-registry", "Paths in ZooKeeper."),
     .until = FLINK_2_0},
    {NO_EFFECT("high-availability.zookeeper.client.acl", "Access to ZooKeeper.")},
    {NO_EFFECT("high-availability.zookeeper.client.authorization", "Access to ZooKeeper."),
     .since = FLINK_1_20},
    {NO_EFFECT("high-availability.zookeeper.client.namespace", "Paths in ZooKeeper."),
     .until = FLINK_1_16},
    {NO_EFFECT("high-availability.zookeeper.client.ensemble-tracker", "Addresses of ZooKeeper."),
     .since = FLINK_1_18},
    {NO_EFFECT("high-availability.zookeeper.client.max-close-wait", "Timeout of a disconnect."),
     .since = FLINK_1_20},
    {NO_EFFECT("taskmanager.registration.initial-backoff", "Has no effect in Flink 1.20 either."),
     .old = "taskmanager.initial-registration-pause", .until = FLINK_2_0},
    {NO_EFFECT("taskmanager.registration.max-backoff", "Has no effect in Flink 1.20 either."),
     .old = "taskmanager.max-registration-pause", .until = FLINK_2_0},
    {NO_EFFECT("taskmanager.registration.refused-backoff", "Has no effect in Flink 1.20 either."),
     .old = "taskmanager.refused-registration-pause", .until = FLINK_2_0},
    {NO_EFFECT("high-availability.zookeeper.client.simulated-session-expiration-percent",
               "An option for tests."),
     .since = FLINK_1_20},
    {NO_EFFECT("high-availability.zookeeper.path.execution-plans", "Paths in ZooKeeper."),
     .old = "recovery.zookeeper.path.jobgraphs|high-availability.zookeeper.path.jobgraphs",
     .since = FLINK_2_0},
    {NO_EFFECT("high-availability.zookeeper.path.applications", "Paths in ZooKeeper."),
     .since = FLINK_2_3},
    {NO_EFFECT("high-availability.zookeeper.path.latch", "Paths in ZooKeeper."),
     .old = "recovery.zookeeper.path.latch", .until = FLINK_1_16},
    {NO_EFFECT("high-availability.zookeeper.path.leader", "Paths in ZooKeeper."),
     .old = "recovery.zookeeper.path.leader", .until = FLINK_1_16},
    {NO_EFFECT("high-availability.zookeeper.path.checkpoints", "Paths in ZooKeeper."),
     .old = "recovery.zookeeper.path.checkpoints", .until = FLINK_1_16},
    {NO_EFFECT("high-availability.zookeeper.path.checkpoint-counter", "Paths in ZooKeeper."),
     .old = "recovery.zookeeper.path.checkpoint-counter", .until = FLINK_1_16},
    {NO_EFFECT("high-availability.zookeeper.path.mesos-workers", "Paths in ZooKeeper."),
     .old = "recovery.zookeeper.path.mesos-workers", .until = FLINK_1_16},
};

uint32_t scenario_flink_keys_count(void)
{
    return (uint32_t)(sizeof(rows) / sizeof(rows[0]));
}

const struct scenario_flink_key *scenario_flink_keys_at(uint32_t index)
{
    return &rows[index];
}

// Most keys that are looked up have no row, so this runs for every row.
static bool is_old_name(const struct scenario_flink_key *row, const char *key, size_t size)
{
    for (const char *name = row->old; name != NULL;) {
        if (name[0] == key[0] && strcspn(name, "|") == size && memcmp(name, key, size) == 0) {
            return true;
        }
        name = strchr(name, '|');
        name = name != NULL ? name + 1 : NULL;
    }
    return false;
}

const struct scenario_flink_key *scenario_flink_keys_find(const char *key)
{
    const size_t size = strlen(key);

    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        // The rules look up hundreds of keys per point, and the first letter excludes most rows.
        if (rows[i].option.key[0] == key[0] && strcmp(rows[i].option.key, key) == 0) {
            return &rows[i];
        }
    }
    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        if (is_old_name(&rows[i], key, size)) {
            return &rows[i];
        }
    }
    return NULL;
}

const char *scenario_flink_key_of_path(const char *path)
{
    static const char prefix[] = "config.";
    path = scenario_full_name(SCENARIO_NAMES_PATH, path);
    size_t skipped = strncmp(path, prefix, strlen(prefix)) == 0 ? strlen(prefix) : 0;
    const struct scenario_flink_key *row = scenario_flink_keys_find(path + skipped);
    return row != NULL ? row->option.key : NULL;
}
