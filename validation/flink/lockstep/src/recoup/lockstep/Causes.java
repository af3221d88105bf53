// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.runtime.executiongraph.Execution;
import org.apache.flink.runtime.executiongraph.ExecutionGraph;
import org.apache.flink.runtime.executiongraph.IntermediateResult;
import org.apache.flink.runtime.shuffle.ShuffleDescriptor;

/** Finds the cause of a difference in Flink's graph. differences.json describes the known ones. */
final class Causes {
    private Causes() {}

    static Difference explain(Difference difference, ExecutionGraph graph, boolean isRecovering) {
        if (!difference.knownCause().isEmpty()) {
            return difference;
        }
        Optional<Throwable> failure = ownFailure(graph);
        if (hasForgottenStages(graph)) {
            return new Difference(difference, "repeated-event");
        }
        if (failure.map(Throwable::toString).orElse("").endsWith("CREATED state, was: FINISHED")) {
            return new Difference(difference, "finished-consumer");
        }
        if (failure.filter(Causes::lacksSize).isPresent()) {
            return new Difference(difference, "unknown-size");
        }
        // A recovery does not pass the exception on.
        if ((failure.isPresent() || isRecovering) && rejectsSharedOutput(graph)) {
            return new Difference(difference, "shared-output");
        }
        return failure.map(cause -> new Difference(difference, cause)).orElse(difference);
    }

    /** The last failure of the job, unless the replay has injected it. */
    private static Optional<Throwable> ownFailure(ExecutionGraph graph) {
        Throwable failure = graph.getFailureCause();
        while (failure != null && failure.getCause() != null) {
            failure = failure.getCause();
        }
        return Optional.ofNullable(failure).filter(cause -> cause.getStackTrace().length > 0
                && !cause.getStackTrace()[0].getClassName().startsWith("recoup."));
    }

    private static boolean lacksSize(Throwable failure) {
        return Arrays.stream(failure.getStackTrace()).map(StackTraceElement::getMethodName)
                .anyMatch(Set.of("enrichInputBytesForExecutionVertices",
                        "getNumBytesProduced")::contains);
    }

    /** Whether a recovery has initialized stages, but failed before it told the scheduler. */
    private static boolean hasForgottenStages(ExecutionGraph graph) {
        return graph.getAllExecutionVertices().iterator().hasNext()
                && !graph.getSchedulingTopology().getVertices().iterator().hasNext();
    }

    /** Whether Flink cannot describe some output, because its consumers differ in parallelism. */
    private static boolean rejectsSharedOutput(ExecutionGraph graph) {
        ShuffleDescriptor any = Reflection.stub(ShuffleDescriptor.class, Map.of());
        for (IntermediateResult output : graph.getAllIntermediateResults().values()) {
            try {
                Execution.createResultPartitionDeploymentDescriptor(output.getPartitions()[0], any);
            } catch (IllegalStateException rejection) {
                return rejection.getStackTrace()[1].getMethodName()
                        .equals("getConsumersParallelism");
            }
        }
        return false;
    }
}
