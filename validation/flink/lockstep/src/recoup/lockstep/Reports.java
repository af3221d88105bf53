// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.JobID;
import org.apache.flink.runtime.io.network.partition.ResultPartitionID;
import org.apache.flink.runtime.shuffle.JobShuffleContext;
import org.apache.flink.runtime.shuffle.PartitionWithMetrics;

/**
 * The wait for the partitions of the TaskManagers. Flink's JobMaster does this with real timers and
 * remote calls, so this class repeats its few rules. All that follows from the result is Flink's.
 */
final class Reports implements JobShuffleContext {
    private final JobID job;
    private final Script script;
    private final TaskManagers taskManagers;
    private final Map<ResultPartitionID, PartitionWithMetrics> fetched = new HashMap<>();
    private final Set<ResultPartitionID> missing = new HashSet<>();
    private CompletableFuture<Collection<PartitionWithMetrics>> result;
    private long deadlineNs;
    private boolean waitsForTimeout;
    private boolean fails;

    Reports(JobID job, Script script, TaskManagers taskManagers) {
        this.job = job;
        this.script = script;
        this.taskManagers = taskManagers;
    }

    @Override
    public JobID getJobId() {
        return job;
    }

    @Override
    public CompletableFuture<?> stopTrackingAndReleasePartitions(
            Collection<ResultPartitionID> partitions) {
        throw new UnsupportedOperationException("only a remote shuffle service calls this");
    }

    @Override
    public void notifyPartitionRecoveryStarted() {
        // The steps say when the TaskManagers answer.
    }

    @Override
    public CompletableFuture<Collection<PartitionWithMetrics>> getPartitionWithMetrics(
            Duration timeout, Set<ResultPartitionID> expected) {
        result = new CompletableFuture<>();
        deadlineNs = script.nowNs() + timeout.toMillis(); // see VirtualClock
        missing.addAll(expected);
        if (missing.isEmpty()) {
            complete();
        }
        return result;
    }

    private boolean isWaiting() {
        return result != null && !result.isDone();
    }

    /** A late report makes its TaskManager release all that it lists. */
    void receive(int worker) {
        for (PartitionWithMetrics partition : taskManagers.heldBy(worker)) {
            ResultPartitionID id = partition.getPartition().getResultPartitionID();
            if (isWaiting()) {
                fetched.put(id, partition);
                missing.remove(id);
            } else {
                taskManagers.release(id);
            }
        }
        if (isWaiting() && missing.isEmpty() && !waitsForTimeout) {
            complete();
        }
    }

    /** Two threads corrupt the map of reports (REPORT-RACE). The step names the effect. */
    void corrupt(Step race) {
        waitsForTimeout = race.flag("times-out");
        fails = race.flag("fails");
    }

    void expireUntil(long timeNs) {
        if (isWaiting() && deadlineNs <= timeNs) {
            complete();
        }
    }

    private void complete() {
        if (fails) {
            result.completeExceptionally(new ConcurrentModificationException());
        } else {
            result.complete(new ArrayList<>(fetched.values()));
        }
    }
}
