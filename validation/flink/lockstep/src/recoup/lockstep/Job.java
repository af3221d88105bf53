// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.BatchExecutionOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.JobVertexID;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;

/** The stages of a run, and their names in Flink. */
final class Job {
    private final Script script;
    private final List<Step> stages;
    private final List<Step> inputs;
    private final Configuration config;
    private final JobID id = new JobID();
    private final List<JobVertexID> vertexIds = new ArrayList<>();
    private final boolean createsStagesLate;

    Job(Script script) throws Exception {
        this.script = script;
        stages = script.all("stage");
        inputs = script.all("input");
        config = Options.of(script);
        createsStagesLate = script.all("auto-parallelism").get(0).flag("late");
        for (int stage = 0; stage < size(); stage++) {
            vertexIds.add(Release.vertexId(stage, name(stage)));
        }
    }

    JobID id() {
        return id;
    }

    Configuration config() {
        return config;
    }

    int size() {
        return stages.size();
    }

    String name(int stage) {
        return stages.get(stage).text("name");
    }

    String name(int stage, int subtask) {
        return "subtask " + subtask + " of " + name(stage);
    }

    int splits(int stage) {
        return stages.get(stage).index("splits");
    }

    Step stage(int stage) {
        return stages.get(stage);
    }

    List<Step> inputs(int stage) {
        return inputs.stream().filter(input -> input.index("stage") == stage).toList();
    }

    JobVertexID vertexId(int stage) {
        return vertexIds.get(stage);
    }

    int indexOf(JobVertexID vertex) {
        return vertexIds.indexOf(vertex);
    }

    OperatorID operatorId(int stage) {
        return OperatorID.fromJobVertexID(vertexId(stage));
    }

    /** Without job recovery, Flink 2.x creates a vertex only once its inputs have finished. */
    boolean createsStagesLate() {
        return createsStagesLate;
    }

    /** Whether the run gives the parallelism of a stage, instead of Flink's decider. */
    boolean isGiven(JobVertexID vertex) {
        int index = indexOf(vertex);
        Step stage = stages.get(index);
        // Flink 2.x divides a pointwise input by its bytes, and Recoup evenly.
        boolean isDividedOtherwise = !Release.isFlink1()
                && inputs(index).stream().anyMatch(input -> input.flag("pointwise"));
        return stage.flag("auto") && (stage.flag("given") || isDividedOtherwise);
    }

    /** The parallelism that Recoup is about to give to a stage. */
    int givenParallelism(JobVertexID vertex) {
        int index = indexOf(vertex);
        return script.untilCrash()
                .filter(step -> step.kind().equals("parallelism") && step.index("stage") == index)
                .mapToInt(step -> step.index("subtasks"))
                .findFirst()
                .orElse(stages.get(index).index("capacity"));
    }

    /** The maximum parallelism that the job sets for a stage, or Flink's value for none. */
    int maxParallelism(int stage) {
        // Flink rejects an output whose consumers differ in their maximum.
        int[] sharing = IntStream.concat(IntStream.of(stage),
                IntStream.range(0, size()).filter(other -> sharesOutput(stage, other))).toArray();
        int raised = IntStream.of(sharing).filter(each -> stage(each).flag("auto"))
                .map(each -> stage(each).index("capacity"))
                .filter(capacity -> capacity > clusterMaxParallelism()).max()
                .orElse(JobVertex.MAX_PARALLELISM_DEFAULT);
        return IntStream.of(sharing)
                .flatMap(each -> inputs(each).stream().mapToInt(in -> in.index("forward-max")))
                .filter(max -> max > 0).findFirst().orElse(raised);
    }

    private int clusterMaxParallelism() {
        return config.get(BatchExecutionOptions.ADAPTIVE_AUTO_PARALLELISM_MAX_PARALLELISM);
    }

    /**
     * The maximum for a StreamGraph, where it spreads over forward edges. Consumers with different
     * maxima share no output, so it must spread to those that share one too.
     */
    int ownMaxParallelism(int stage) {
        List<Integer> tied = new ArrayList<>(List.of(stage));
        for (int i = 0; i < tied.size(); i++) {
            for (int other = 0; other < size(); other++) {
                if (!tied.contains(other) && isTied(tied.get(i), other)) {
                    tied.add(other);
                }
            }
        }
        return tied.stream().mapToInt(this::maxParallelism)
                .filter(max -> max != clusterMaxParallelism()).max()
                .orElse(JobVertex.MAX_PARALLELISM_DEFAULT);
    }

    private boolean isTied(int stage, int other) {
        return sharesOutput(stage, other) || forwards(stage, other) || forwards(other, stage);
    }

    private boolean forwards(int producer, int consumer) {
        return inputs(consumer).stream()
                .anyMatch(input -> input.index("from") == producer && input.flag("forward-max"));
    }

    private boolean sharesOutput(int stage, int other) {
        return inputs(stage).stream().anyMatch(own -> inputs(other).stream()
                .anyMatch(input -> input.index("output") == own.index("output")));
    }

    /** The coordinator of a stage, or null. */
    OperatorCoordinator.Provider coordinator(int index) {
        Step stage = stages.get(index);
        if (!stage.flag("coordinator")) {
            return null;
        }
        if (splits(index) == 0) {
            return new PlainCoordinator(operatorId(index), stage.flag("snapshots"),
                    stage.index("state"));
        }
        return new SplitSource(splits(index), stage.flag("snapshots"), stage.index("state"),
                stage.index("split-state")).provider(name(index), operatorId(index));
    }

    /**
     * Builds the graph again, because each JobManager changes its own. With job recovery, Flink 2.x
     * turns a StreamGraph into a JobGraph before it schedules anything.
     */
    Object plan() throws Exception {
        return createsStagesLate ? StreamGraphs.of(this) : JobGraphs.of(this);
    }
}
