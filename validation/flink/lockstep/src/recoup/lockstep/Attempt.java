// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.Execution;
import org.apache.flink.runtime.executiongraph.SpeculativeExecutionVertex;
import org.apache.flink.runtime.io.network.partition.ResultPartitionID;
import org.apache.flink.runtime.jobmaster.slotpool.SingleLogicalSlot;

/**
 * An attempt of Recoup, and Flink's execution for it. An attempt and its speculative copies share
 * their splits, and the list of rivals has them all.
 */
record Attempt(int stage, int worker, Execution execution, SingleLogicalSlot slot,
        List<ResultPartitionID> outputs, BitSet splits, List<Attempt> rivals) {
    /** The original is null unless this is a copy. */
    static Attempt of(Step step, Execution execution, SingleLogicalSlot slot, Attempt original) {
        Attempt attempt = new Attempt(step.index("stage"), step.index("worker"), execution, slot,
                new ArrayList<>(), original != null ? original.splits : new BitSet(),
                original != null ? original.rivals : new ArrayList<>());
        attempt.rivals.add(attempt);
        return attempt;
    }

    int subtask() {
        return execution.getParallelSubtaskIndex();
    }

    /** Whether Flink has reset the subtask since it began this attempt and its rivals. */
    boolean wasReset() {
        Execution original = rivals.get(0).execution();
        return original.getVertex() instanceof SpeculativeExecutionVertex subtask
                ? !subtask.isOriginalAttempt(original.getAttemptNumber())
                : original.getVertex().getCurrentExecutionAttempt() != original;
    }

    boolean is(ExecutionState state) {
        return execution.getState() == state;
    }
}
