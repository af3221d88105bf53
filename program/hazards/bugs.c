// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/bugs.h"

#include <string.h>

#define ALL_VERSIONS "1.20.0 to 2.4.0"
#define RUN_VERSIONS "1.20.5 and 2.3.0"

static const struct hazard_bug bugs[] = {
    {.rule = "STORE-HANG",
     .methods = {"AdaptiveBatchScheduler.DefaultBatchJobRecoveryContext#onRecoveringFinished"},
     .versions = ALL_VERSIONS,
     .change = "Call initializeVerticesIfPossible before scheduling.",
     .scenario = "store-hang",
     .policy = "recoup.recovery.liveness-checks=true"},
    {.rule = "FIRST-SECOND",
     .other_rule = "FLUSH-LONG",
     .methods = {"AdaptiveBatchScheduler.DefaultBatchJobRecoveryContext#onRecoveringFinished"},
     .versions = ALL_VERSIONS,
     .change = "Call initializeVerticesIfPossible before scheduling, and finish a job whose "
               "subtasks have all finished.",
     .scenario = "first-second",
     .policy = "recoup.recovery.liveness-checks=true"},
    {.rule = "LAST-INSTANT",
     .methods = {"AdaptiveBatchScheduler.DefaultBatchJobRecoveryContext#onRecoveringFinished"},
     .versions = RUN_VERSIONS,
     .change = "Finish a job whose subtasks have all been recovered as finished."},
    {.rule = "NOT-FLUSHED",
     .methods = {"FsBatchFlushOutputStream#flush"},
     .versions = ALL_VERSIONS,
     .change = "Also flush when the buffer is empty, because a large record bypasses it.",
     .scenario = "not-flushed",
     .policy = "recoup.event-store.framing=contiguous"},
    {.rule = "WRITE-ERROR",
     .methods = {"FileSystemJobEventStore#writeEventRunnable", "FileSystemJobEventStore#start"},
     .versions = ALL_VERSIONS,
     .change = "Instead of staying corrupted, write the job's state to a new file and continue.",
     .scenario = "write-error",
     .policy = "recoup.event-store.on-error=rearm"},
    {.rule = "LOG-DAMAGE",
     .methods = {"FileSystemJobEventStore#openNewOutputStream",
                 "FileSystemJobEventStore#readEvent"},
     .versions = ALL_VERSIONS,
     .change = "Name files by leader, and ignore what a leader wrote after its successor's "
               "replay.",
     .scenario = "two-writers",
     .policy = "recoup.event-store.fencing=true"},
    {.rule = "K8S-RACE",
     .other_rule = "LEADER-FIRST",
     .methods = {"TaskExecutor#establishJobManagerConnection"},
     .versions = ALL_VERSIONS,
     .change = "Keep the partitions when a new leader replaces the connection.",
     .scenario = "k8s-race",
     .policy = "recoup.worker.retention=by-job"},
    {.rule = "STOP",
     .methods = {"TaskExecutor#disconnectJobManager"},
     .versions = ALL_VERSIONS,
     .change = "Keep the partitions if the job is only suspended.",
     .scenario = "stop",
     .policy = "recoup.worker.retention=by-job",
     .policy_limit = "It does not help on YARN, where the JobManager stops its TaskManagers."},
    {.rule = "MASTER-WAKES",
     .methods = {"TaskExecutor#disconnectJobManager"},
     .versions = ALL_VERSIONS,
     .change = "Pass the caller's JobMasterId, and ignore a former leader.",
     .scenario = "master-wakes"},
    {.rule = "LEADER-LATCH",
     .methods = {"ZooKeeperLeaderElectionDriver#handleStateChange"},
     .versions = "1.20.0 to 2.2.0",
     .change = "Use Curator 5.8.0 or later, as Flink 2.3.0 does. Its LeaderLatch creates the node "
               "again (CURATOR-724).",
     .scenario = "leader-latch"},
    {.rule = "REG-TWICE",
     .methods = {"JobMaster#registerTaskManager",
                 "JobMaster#fetchAndRetainPartitionWithMetricsOnTaskManager"},
     .versions = ALL_VERSIONS,
     .change = "Request one report per TaskManager, and never release a tracked partition "
               "because of a late report.",
     .scenario = "reg-twice",
     .policy = "recoup.recovery.late-report=adopt"},
    {.rule = "WORKER-TIMER",
     .methods = {"TaskExecutor#disconnectJobManagerConnection"},
     .versions = ALL_VERSIONS,
     .change = "Cancel the cleanup timer when the job's next leader connects.",
     .scenario = "worker-timer",
     .policy = "recoup.worker.retention-timer=keyed"},
    {.rule = "LEFT-OVERS",
     .methods = {"Execution#recoverExecution"},
     .versions = ALL_VERSIONS,
     .change = "Report the subtask to PartitionGroupReleaseStrategy, as DefaultExecutionGraph "
               "does for other finished subtasks.",
     .scenario = "left-overs",
     .policy = "recoup.partitions.release-recovered=true"},
    {.rule = "REPORT-RACE",
     .methods = {"JobMaster#fetchAndRetainPartitionWithMetricsOnTaskManager"},
     .versions = ALL_VERSIONS,
     .change = "Make fetchedPartitionsWithMetrics a ConcurrentHashMap. With that class for every "
               "HashMap of JobMaster, 0 of 22 recoveries failed on 1.20.5. To reproduce the bug, "
               "let 600 producers finish on six TaskManagers, and kill the JobManager while their "
               "consumer runs, as `scripts/validate-flink --races recoveries` does.",
     .scenario = "report-race"},
    {.rule = "NEXT-RECOVERY",
     .methods = {"DefaultBatchJobRecoveryHandler#recoverFailed"},
     .versions = ALL_VERSIONS,
     .change = "After clearing the log, write an event for each vertex that is already "
               "initialized.",
     .scenario = "next-recovery",
     .policy = "recoup.replay.on-damage=keep-prefix"},
    {.rule = "FRAME-SIZE",
     .methods = {"JobMaster#fetchAndRetainPartitionWithMetricsOnTaskManager",
                 "TaskExecutor#getAndRetainPartitionWithMetrics"},
     .versions = ALL_VERSIONS,
     .change = "Handle a failed request, and split a large report.",
     .scenario = "frame-size"},
    {.rule = "HEAP",
     .methods = {"DefaultBatchJobRecoveryHandler#replayOneEvent"},
     .versions = ALL_VERSIONS,
     .change = "Keep only the snapshots that the recovery can use, and clear "
               "executionVertexFinishedEventMap afterwards.",
     .scenario = "heap"},
    {.rule = "SHUFFLE",
     .methods = {"DefaultInputConsumableDecider#isConsumedPartitionGroupConsumable"},
     .versions = "1.20.0 to 1.20.5",
     .change = "Count a FINISHED producer as scheduled, as Flink 2.0.0 does.",
     .scenario = "hybrid-shuffle"},
    {.rule = "TWICE",
     .methods = {"AdaptiveBatchScheduler#resetForNewExecutions",
                 "DefaultBatchJobRecoveryHandler#finalizeReplay"},
     .versions = ALL_VERSIONS,
     .change = "Log the subtasks that a recovery resets or discards, before scheduling.",
     .scenario = "twice",
     .policy = "recoup.recovery.log-resets=true"},
    {.rule = "TWICE",
     .methods = {"AdaptiveBatchScheduler#maybeRestartTasks"},
     .versions = ALL_VERSIONS,
     .change = "When a whole source restarts, also restart the consumers of all its subtasks.",
     .scenario = "twice-closure",
     .policy = "recoup.recovery.closure=fixpoint"},
    {.rule = "ACCUMULATOR",
     .methods = {"ExecutionVertexFinishedEvent.Serializer#deserialize"},
     .versions = ALL_VERSIONS,
     .change = "Use the job's class loader instead of the system class loader."},
    {.rule = "SPECULATION-HANG",
     .methods = {"DefaultBlocklistHandler#scheduleTimeoutCheck"},
     .versions = RUN_VERSIONS,
     .change = "Start this timer only after the JobMaster has started, and leave recovered "
               "subtasks out of the baseline for slow subtasks.",
     .scenario = "speculation-hang"},
    {.rule = "SHARED-OUTPUT",
     .methods = {"Execution#createResultPartitionDeploymentDescriptor"},
     .versions = "1.20.6 and 2.4.0",
     .change = "Do not ask for the consumers' common parallelism if Flink decides it for each.",
     .scenario = "shared-output"},
    {.rule = "INPUT-TWICE",
     .methods =
         {"DefaultBatchJobRecoveryHandler#determineVerticesForResetAfterRestoreOpCoordinator"},
     .versions = ALL_VERSIONS,
     .change = "Restart a vertex with an InputSplitSource like one whose coordinator has no "
               "batch snapshot.",
     .scenario = "input-twice"},
    {.rule = "FORWARD-EDGE",
     .methods = {"AdaptiveBatchScheduler.DefaultBatchJobRecoveryContext#initializeJobVertex"},
     .versions = "1.20.5",
     .change = "Set the parallelism of the vertex's whole forward group before initializing it. "
               "Reproduce it with `scripts/validate-flink --flink 1.20.5 --rows copy`.",
     .scenario = "forward-edge"},
    {.rule = "OVERWRITE",
     .methods = {"PartitionLoader#overwrite"},
     .versions = RUN_VERSIONS,
     .change = "Log the start of a publication, and restart all writers if the replay finds it. "
               "Reproduce it with `scripts/validate-flink --flink 1.20.5 --rows overwrite`.",
     .scenario = "overwrite"},
    {.rule = "OUTPUT-FORMAT",
     .methods = {"DefaultExecutionGraphBuilder#buildGraph", "FileOutputFormat#initializeGlobal"},
     .versions = RUN_VERSIONS,
     .change = "Restart all subtasks of a vertex whose format is initialized on the JobManager. "
               "Reproduce it with `scripts/validate-flink --flink 1.20.5 --rows output-format`.",
     .scenario = "output-format"},
    {.rule = "PRUNING-LOST",
     .methods = {"DynamicFilteringDataCollectorOperatorCoordinator#handleEventFromOperator"},
     .versions = "1.20.5",
     .change = "Keep the filter in a batch snapshot, and send it again after the replay. "
               "Reproduce it with `scripts/validate-flink --flink 1.20.5 --rows pruning`.",
     .scenario = "pruning-lost"},
    {.rule = "HYBRID-SOURCE",
     .methods = {"HybridSourceSplitEnumerator#handleSplitRequest"},
     .versions = RUN_VERSIONS,
     .change = "Restore the earlier sources too, or do not implement SupportsBatchSnapshot. "
               "Reproduce it with `scripts/validate-flink --flink 1.20.5 --rows hybrid`.",
     .scenario = "hybrid-source"},
    {.rule = "CACHE-HANG",
     .methods = {"DefaultBatchJobRecoveryHandler#recoverPartitions"},
     .versions = RUN_VERSIONS,
     .change = "Restore the descriptors of cluster partitions too. "
               "Reproduce it with `validation/flink/recoveries/run.py 2.3.0 cache-write`."},
};

const struct hazard_bug *hazard_bug_next(const struct hazard *hazard,
                                         const struct hazard_bug *previous)
{
    const struct hazard_bug *end = bugs + sizeof(bugs) / sizeof(bugs[0]);
    for (const struct hazard_bug *bug = previous != NULL ? previous + 1 : bugs; bug < end; bug++) {
        if (strcmp(bug->rule, hazard->name) == 0 ||
            (bug->other_rule != NULL && strcmp(bug->other_rule, hazard->name) == 0)) {
            return bug;
        }
    }
    return NULL;
}
