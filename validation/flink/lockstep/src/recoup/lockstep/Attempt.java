// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.executiongraph.Execution;
import org.apache.flink.runtime.io.network.partition.ResultPartitionID;
import org.apache.flink.runtime.jobmaster.slotpool.SingleLogicalSlot;

/** An attempt of Recoup, and Flink's execution for it. */
record Attempt(int stage, int worker, Execution execution, SingleLogicalSlot slot,
        List<ResultPartitionID> outputs, BitSet splits) {
    Attempt(int stage, int worker, Execution execution, SingleLogicalSlot slot) {
        this(stage, worker, execution, slot, new ArrayList<>(), new BitSet());
    }

    int subtask() {
        return execution.getParallelSubtaskIndex();
    }

    boolean is(ExecutionState state) {
        return execution.getState() == state;
    }
}
