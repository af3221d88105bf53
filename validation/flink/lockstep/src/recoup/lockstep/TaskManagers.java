// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.runtime.clusterframework.types.AllocationID;
import org.apache.flink.runtime.clusterframework.types.ResourceID;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.Execution;
import org.apache.flink.runtime.executiongraph.ExecutionVertex;
import org.apache.flink.runtime.executiongraph.IOMetrics;
import org.apache.flink.runtime.executiongraph.ResultPartitionBytes;
import org.apache.flink.runtime.io.network.partition.ResultPartitionID;
import org.apache.flink.runtime.jobgraph.IntermediateResultPartitionID;
import org.apache.flink.runtime.jobmanager.scheduler.Locality;
import org.apache.flink.runtime.jobmanager.slots.TaskManagerGateway;
import org.apache.flink.runtime.jobmaster.LogicalSlot;
import org.apache.flink.runtime.jobmaster.SlotContext;
import org.apache.flink.runtime.jobmaster.SlotRequestId;
import org.apache.flink.runtime.jobmaster.slotpool.SingleLogicalSlot;
import org.apache.flink.runtime.messages.Acknowledge;
import org.apache.flink.runtime.scheduler.strategy.ExecutionVertexID;
import org.apache.flink.runtime.shuffle.DefaultPartitionWithMetrics;
import org.apache.flink.runtime.shuffle.DefaultShuffleMetrics;
import org.apache.flink.runtime.shuffle.PartitionWithMetrics;
import org.apache.flink.runtime.shuffle.ShuffleDescriptor;
import org.apache.flink.runtime.taskexecutor.TaskExecutorGateway;
import org.apache.flink.runtime.taskmanager.TaskManagerLocation;
import org.apache.flink.util.IterableUtils;
import recoup.lockstep.Difference.Topic;

/** The TaskManagers and their partitions, which outlive a JobManager. */
final class TaskManagers {
    private final Job job;
    private final Step names;
    private final Map<Integer, Attempt> attempts = new HashMap<>(); // by Recoup's number
    private final Map<ExecutionVertexID, Attempt> latest = new HashMap<>();
    private final Map<Integer, TaskManagerLocation> locations = new HashMap<>();
    private final Map<ResultPartitionID, Held> held = new HashMap<>();
    private final Set<Integer> heldInRecoup = new HashSet<>();
    private final Set<Integer> dropped = new HashSet<>();
    private final Set<Integer> changed = new TreeSet<>(); // since the last comparison
    private int firstOwn; // the first attempt of the present JobManager
    private int firstCompared;
    private boolean isFinishing; // since the last comparison
    private boolean hasReleasedEarly; // under the present JobManager
    private boolean hasDroppedRest;

    private record Held(int attempt, PartitionWithMetrics partition) {}

    TaskManagers(Job job, Script script) {
        this.job = job;
        names = script.all("names").get(0);
    }

    void masterStarts() {
        firstOwn = attempts.size();
        hasReleasedEarly = false;
        hasDroppedRest = held.values().stream().map(Held::attempt)
                .anyMatch(number -> number >= firstCompared && !heldInRecoup.contains(number)
                        && attempts.get(number).outputs().size() > 1);
    }

    /** A failed recovery deletes the log, so nothing will ask for the earlier partitions again. */
    void recoveryFails() {
        firstCompared = attempts.size();
    }

    Attempt attempt(Step step) {
        return attempts.get(step.index("attempt"));
    }

    Collection<Attempt> attempts() {
        return attempts.values();
    }

    /** Creates the slot that a step gives to an execution. */
    LogicalSlot assign(Step step, Execution execution) {
        TaskManagerLocation location = location(step.index("worker"));
        AllocationID allocation = new AllocationID(step.number("attempt"), 0);
        Reflection.Answer acknowledge =
                arguments -> CompletableFuture.completedFuture(Acknowledge.get());
        TaskManagerGateway gateway = Reflection.stub(TaskManagerGateway.class, Map.of(
                "submitTask", acknowledge,
                "cancelTask", acknowledge,
                "updatePartitions", acknowledge,
                "sendOperatorEventToTask", acknowledge,
                "releasePartitions", this::release));
        SlotContext context = Reflection.stub(SlotContext.class, Map.of(
                "getTaskManagerLocation", arguments -> location,
                "getTaskManagerGateway", arguments -> gateway,
                "getAllocationId", arguments -> allocation));
        var slot = new SingleLogicalSlot(new SlotRequestId(), context, Locality.UNKNOWN,
                returned -> { });
        Attempt attempt = Attempt.of(step, execution, slot,
                step.flag("copy") ? latest.get(execution.getVertex().getID()) : null);
        attempts.put(step.index("attempt"), attempt);
        latest.put(execution.getVertex().getID(), attempt);
        return slot;
    }

    /** The names have the scenario's lengths, because every finished event contains them. */
    TaskManagerLocation location(int worker) {
        return locations.computeIfAbsent(worker, key -> {
            InetAddress address = InetAddress.getLoopbackAddress();
            var host = new TaskManagerLocation.DefaultHostNameSupplier(address);
            // With these names, it asks no name server.
            Reflection.set(host, "hostName", "h".repeat(names.index("host")));
            Reflection.set(host, "fqdnHostName", "h".repeat(names.index("host")));
            return new TaskManagerLocation(new ResourceID(id(worker)), address, 1, host,
                    id(worker / Math.max(1, names.index("per-node"))));
        });
    }

    private String id(int number) {
        String digits = Integer.toString(number);
        return "0".repeat(Math.max(0, names.index("id") - digits.length())) + digits;
    }

    /** The gateway through which the partition tracker releases partitions. */
    TaskExecutorGateway gateway() {
        return Reflection.stub(TaskExecutorGateway.class,
                Map.of("releasePartitions", this::release));
    }

    private Object release(Object[] arguments) {
        for (Object partition : (Collection<?>) arguments[1]) {
            release((ResultPartitionID) partition);
        }
        return null;
    }

    void release(ResultPartitionID partition) {
        Held released = held.remove(partition);
        if (released != null) {
            changed.add(released.attempt());
            hasReleasedEarly |= isFinishing && isAwaited(released);
        }
    }

    /** Stores the outputs of a finishing attempt, and returns the metrics for its report. */
    IOMetrics produce(Step finish) {
        Attempt attempt = attempt(finish);
        isFinishing = true;
        Map<IntermediateResultPartitionID, ResultPartitionBytes> sizes = new HashMap<>();
        attempt.execution().getVertex().getProducedPartitions().forEach((id, partition) -> {
            ResultPartitionBytes bytes = spread(finish.number("bytes"),
                    partition.getNumberOfSubpartitions(), attempt.subtask());
            ShuffleDescriptor descriptor = attempt.execution()
                    .getResultPartitionDeploymentDescriptor(id).orElseThrow()
                    .getShuffleDescriptor();
            sizes.put(id, bytes);
            attempt.outputs().add(descriptor.getResultPartitionID());
            held.put(descriptor.getResultPartitionID(), new Held(finish.index("attempt"),
                    new DefaultPartitionWithMetrics(descriptor, new DefaultShuffleMetrics(bytes))));
            heldInRecoup.add(finish.index("attempt"));
        });
        if (dropped.contains(finish.index("attempt"))) {
            drop(finish); // its TaskManager was lost while the report was on its way
        }
        return new IOMetrics(0, 0, 0, 0, 0, 0, 0, sizes);
    }

    private static ResultPartitionBytes spread(long bytes, int subpartitions, int subtask) {
        long[] sizes = new long[subpartitions];
        Arrays.fill(sizes, bytes / subpartitions);
        for (int i = 0; i < bytes % subpartitions; i++) {
            sizes[(int) ((subtask * (bytes % subpartitions) + i) % subpartitions)]++;
        }
        return new ResultPartitionBytes(sizes);
    }

    /** A TaskManager loses an attempt's outputs, without an order from a JobManager. */
    void drop(Step step) {
        dropped.add(step.index("attempt"));
        attempt(step).outputs().forEach(held::remove);
        heldInRecoup.remove(step.index("attempt"));
    }

    /** Notes that Recoup's JobManager releases an attempt's outputs. */
    void expectRelease(Step step) {
        heldInRecoup.remove(step.index("attempt"));
        changed.add(step.index("attempt"));
    }

    boolean holds(ResultPartitionID partition) {
        return held.containsKey(partition);
    }

    List<PartitionWithMetrics> heldBy(int worker) {
        return held.values().stream().filter(one -> attempts.get(one.attempt()).worker() == worker)
                .map(Held::partition).toList();
    }

    /** Recoup has one partition for all outputs of an attempt, so any of those can stand for it. */
    void compare(Topic topic) {
        for (int number : changed) {
            Attempt attempt = attempts.get(number);
            boolean isHeld = heldInRecoup.contains(number);
            // Recoup keeps a partition whose outputs several JobManagers have released, and drops
            // it when a recovery needs one of them.
            boolean isKeptOnPurpose = isHeld && attempt.outputs().size() > 1 && number < firstOwn;
            if (!attempt.outputs().isEmpty() && !isKeptOnPurpose && number >= firstCompared
                    && attempt.outputs().stream().noneMatch(output -> holds(output) == isHeld)) {
                throw new Difference(topic,
                        "the partition of " + job.name(attempt.stage(), attempt.subtask()),
                        isHeld ? "released" : "kept", isHeld ? "kept" : "released");
            }
        }
        changed.clear();
        isFinishing = false;
    }

    /** Whether a partition that several stages read still has an unfinished reader. */
    private boolean isAwaited(Held output) {
        ExecutionVertex producer = attempts.get(output.attempt()).execution().getVertex();
        var groups = producer.getProducedPartitions()
                .get(output.partition().getPartition().getResultPartitionID().getPartitionId())
                .getConsumerVertexGroups();
        return groups.size() > 1 && groups.stream().flatMap(IterableUtils::toStream)
                .map(producer.getExecutionGraphAccessor()::getExecutionVertexOrThrow)
                .anyMatch(reader -> reader.getExecutionState() != ExecutionState.FINISHED);
    }

    /** Whether a finish has made Flink release a partition that a restarted reader needs. */
    boolean hasReleasedEarly() {
        return hasReleasedEarly;
    }

    /** Whether the JobManager found an output that Recoup had dropped with its siblings. */
    boolean hasDroppedRest() {
        return hasDroppedRest;
    }
}
