// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.runtime.blocklist.BlockedNode;
import org.apache.flink.runtime.blocklist.BlocklistOperations;
import org.apache.flink.runtime.blocklist.BlocklistTracker;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.Execution;
import org.apache.flink.runtime.executiongraph.ExecutionGraph;
import org.apache.flink.runtime.executiongraph.ExecutionVertex;
import org.apache.flink.runtime.executiongraph.SpeculativeExecutionVertex;
import recoup.lockstep.Difference.Topic;

/**
 * Runs one JobManager's slow task detector in every interval, and compares the blocks and the
 * copies that wait for a slot with Recoup's.
 */
final class Speculation {
    private final Script script;
    private final BlocklistTracker blocklist;
    private final Map<Execution, Long> deployedNs = new IdentityHashMap<>(); // until they end
    private final Map<ExecutionVertex, Long> weights = new IdentityHashMap<>();
    private final Set<Integer> blockedInRecoup = new TreeSet<>();
    private final Set<List<Integer>> waitingInRecoup = new HashSet<>(); // stages and subtasks
    private Runnable check; // that the detector has scheduled
    private Step rule;
    private long tickNs = Long.MAX_VALUE; // of the next check
    private boolean hasLostTimer;

    Speculation(Script script) throws Exception {
        this.script = script;
        blocklist = (BlocklistTracker) Reflection.create(
                Class.forName("org.apache.flink.runtime.blocklist.DefaultBlocklistTracker"));
    }

    /** Takes the task that the detector gives to the main thread's timer. */
    void schedule(Runnable task) {
        check = task;
    }

    /** Flink computes the end of a block from the system's clock. */
    BlocklistOperations operations() {
        return Reflection.stub(BlocklistOperations.class, Map.of("addNewBlockedNodes", nodes -> {
            blocklist.addNewBlockedNodes(((Collection<?>) nodes[0]).stream()
                    .map(BlockedNode.class::cast)
                    .map(node -> new BlockedNode(node.getNodeId(), node.getCause(),
                            tickNs + rule.number("block")))
                    .toList());
            return null;
        }));
    }

    void take(Step step) {
        switch (step.kind()) {
            case "detector-start" -> {
                rule = script.all("speculation").get(0);
                tickNs = step.timeNs() + rule.number("interval");
                hasLostTimer = step.flag("lost-timer");
            }
            case "block" -> mark(blockedInRecoup, step.index("node"), step.flag("is-blocked"));
            default -> mark(waitingInRecoup, List.of(step.index("stage"), step.index("subtask")),
                    step.flag("waits"));
        }
    }

    private static <T> void mark(Set<T> set, T member, boolean isMember) {
        if (isMember) {
            set.add(member);
        } else {
            set.remove(member);
        }
    }

    /** The detector divides an attempt's time by its input, for which the weight stands. */
    void deployed(Execution execution, long weight) {
        if (rule != null) {
            deployedNs.put(execution, script.nowNs());
            weights.put(execution.getVertex(), weight);
        }
    }

    /** Gives a finished execution its virtual duration. See VirtualClock for the unit. */
    void finished(Execution execution) {
        Long fromNs = deployedNs.remove(execution);
        if (fromNs != null) {
            setDeployed(execution, execution.getStateTimestamp(ExecutionState.FINISHED)
                    - (script.nowNs() - fromNs));
        }
    }

    private static void setDeployed(Execution execution, long timestamp) {
        ((long[]) Reflection.get(execution, "stateTimestamps"))[ExecutionState.DEPLOYING
                .ordinal()] = timestamp;
    }

    /** Makes the next check, and returns true, if it is due. */
    boolean checkUntil(long timeNs, ExecutionGraph graph) {
        if (tickNs > timeNs) {
            return false;
        }
        if (!hasLostTimer) {
            blocklist.removeTimeoutNodes(tickNs);
        }
        deployedNs.keySet().removeIf(execution -> execution.getState().isTerminal());
        // The detector reads the system's clock, so the attempts are moved into its past.
        long now = System.currentTimeMillis();
        deployedNs.forEach((execution, fromNs) -> setDeployed(execution, now - (tickNs - fromNs)));
        for (ExecutionVertex subtask : graph.getAllExecutionVertices()) {
            subtask.setInputBytes(weights.getOrDefault(subtask, 1L));
        }
        check.run();
        tickNs += rule.number("interval");
        return true;
    }

    /** The events of one instant have no order, so only a later one may compare the blocks. */
    void compareBlocks() {
        Set<Integer> blocked = new TreeSet<>();
        blocklist.getAllBlockedNodeIds().forEach(id -> blocked.add(Integer.parseInt(id)));
        Difference.require(Topic.SPECULATION, "the blocked nodes", blocked, blockedInRecoup);
    }

    void compareCopies(Job job, JobManager flink) {
        for (int stage = 0; rule != null && stage < job.size(); stage++) {
            for (ExecutionVertex subtask : flink.subtasks(stage)) {
                int index = subtask.getParallelSubtaskIndex();
                Execution waiting = flink.waiting(subtask);
                boolean waits = waiting != null && !((SpeculativeExecutionVertex) subtask)
                        .isOriginalAttempt(waiting.getAttemptNumber());
                Difference.require(Topic.SPECULATION, "a copy of " + job.name(stage, index),
                        describe(waits), describe(waitingInRecoup.contains(List.of(stage, index))));
            }
        }
    }

    private static String describe(boolean waits) {
        return waits ? "waits for a slot" : "is not requested";
    }
}
