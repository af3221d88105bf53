// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.BatchExecutionOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.jobgraph.DistributionPattern;
import org.apache.flink.runtime.jobgraph.IntermediateDataSetID;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.JobType;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.JobVertexID;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.jobmanager.scheduler.SlotSharingGroup;
import org.apache.flink.runtime.operators.BatchTask;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.util.AbstractID;
import org.apache.flink.util.SerializedValue;

/** The job of a run, as a graph for Flink. */
final class Job {
    private final Script script;
    private final List<Step> stages;
    private final List<Step> inputs;
    private final Configuration config;
    private final JobID id = new JobID();
    // Without job recovery, Flink 2.x creates a vertex only once its inputs have finished. It does
    // the same with a vertex that has no parallelism, which stands in for that.
    private final boolean createsStagesLate;

    Job(Script script) {
        this.script = script;
        stages = script.all("stage");
        inputs = script.all("input");
        config = Options.of(script);
        createsStagesLate = script.all("auto-parallelism").get(0).flag("late");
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

    static JobVertexID vertexId(int stage) {
        return new JobVertexID(stage, 0);
    }

    static OperatorID operatorId(int stage) {
        return new OperatorID(stage, 1);
    }

    /** Whether the run gives the parallelism of a stage, instead of Flink's decider. */
    boolean isGiven(JobVertexID vertex) {
        int index = (int) vertex.getLowerPart();
        Step stage = stages.get(index);
        // Flink 2.x divides a pointwise input by its bytes, and Recoup evenly.
        boolean isDividedOtherwise = !Release.isFlink1() && inputs.stream()
                .anyMatch(input -> input.index("stage") == index && input.flag("pointwise"));
        return stage.flag("auto") ? stage.flag("given") || isDividedOtherwise : createsStagesLate;
    }

    /** The parallelism that Recoup is about to give to a stage. */
    int givenParallelism(JobVertexID vertex) {
        int index = (int) vertex.getLowerPart();
        return script.untilCrash()
                .filter(step -> step.kind().equals("parallelism") && step.index("stage") == index)
                .mapToInt(step -> step.index("subtasks"))
                .findFirst()
                .orElse(stages.get(index).index("capacity"));
    }

    /** Builds the graph again, because each JobManager changes its own. */
    JobGraph graph() throws Exception {
        List<JobVertex> vertices = new ArrayList<>();
        for (int i = 0; i < stages.size(); i++) {
            vertices.add(vertex(i));
        }
        for (Step input : inputs) {
            connect(vertices.get(input.index("from")), vertices.get(input.index("stage")), input);
        }
        JobGraph graph = new JobGraph(id, "lockstep", vertices.toArray(JobVertex[]::new));
        graph.setJobType(JobType.BATCH);
        graph.setDynamic(true);
        return graph;
    }

    private JobVertex vertex(int index) throws IOException {
        Step stage = stages.get(index);
        JobVertex vertex = new JobVertex(name(index), vertexId(index));
        boolean hasInputs = inputs.stream().anyMatch(input -> input.index("stage") == index);
        int capacity = stage.index("capacity");
        vertex.setInvokableClass(BatchTask.class);
        vertex.setSupportsConcurrentExecutionAttempts(stage.flag("copies"));
        vertex.setSlotSharingGroup(new SlotSharingGroup());
        if (!stage.flag("auto") && !(createsStagesLate && hasInputs)) {
            vertex.setParallelism(capacity);
        } else if (!stage.flag("auto") || capacity > config.get(
                BatchExecutionOptions.ADAPTIVE_AUTO_PARALLELISM_MAX_PARALLELISM)) {
            vertex.setMaxParallelism(capacity);
        }
        if (stage.flag("coordinator")) {
            vertex.addOperatorCoordinator(new SerializedValue<>(coordinator(index)));
        }
        return vertex;
    }

    private OperatorCoordinator.Provider coordinator(int index) {
        Step stage = stages.get(index);
        if (splits(index) == 0) {
            return new PlainCoordinator(operatorId(index), stage.flag("snapshots"),
                    stage.index("state"));
        }
        return new SplitSource(splits(index), stage.flag("snapshots"), stage.index("state"),
                stage.index("split-state")).provider(name(index), operatorId(index));
    }

    private void connect(JobVertex producer, JobVertex consumer, Step input) throws Exception {
        boolean isForward = input.flag("forward-max") && !createsStagesLate;
        int output = 2 * input.index("output");
        if (isForward) {
            consumer.setMaxParallelism(input.index("forward-max"));
        }
        if (!input.flag("pointwise")) {
            Release.connect(producer, consumer, outputId(output), DistributionPattern.ALL_TO_ALL,
                    input.flag("also-pointwise"), false);
        }
        if (input.flag("pointwise") || input.flag("also-pointwise")) {
            Release.connect(producer, consumer, outputId(output + 1), DistributionPattern.POINTWISE,
                    false, isForward);
        }
    }

    private static IntermediateDataSetID outputId(int output) {
        return new IntermediateDataSetID(new AbstractID(output, 2));
    }
}
