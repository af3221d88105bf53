// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.IOException;
import org.apache.flink.runtime.jobgraph.DistributionPattern;
import org.apache.flink.runtime.jobgraph.IntermediateDataSetID;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.JobType;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobmanager.scheduler.SlotSharingGroup;
import org.apache.flink.runtime.operators.BatchTask;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.util.AbstractID;
import org.apache.flink.util.SerializedValue;

/** Builds a job as a JobGraph, which has all its vertices from the start. */
final class JobGraphs {
    private JobGraphs() {}

    static JobGraph of(Job job) throws Exception {
        JobVertex[] vertices = new JobVertex[job.size()];
        for (int stage = 0; stage < job.size(); stage++) {
            vertices[stage] = vertex(job, stage);
            for (Step input : job.inputs(stage)) {
                connect(vertices[input.index("from")], vertices[stage], input);
            }
        }
        JobGraph graph = new JobGraph(job.id(), "lockstep", vertices);
        graph.setJobType(JobType.BATCH);
        graph.setDynamic(true);
        return graph;
    }

    private static JobVertex vertex(Job job, int index) throws IOException {
        Step stage = job.stage(index);
        JobVertex vertex = new JobVertex(job.name(index), job.vertexId(index));
        vertex.setInvokableClass(BatchTask.class);
        vertex.setSupportsConcurrentExecutionAttempts(stage.flag("copies"));
        vertex.setSlotSharingGroup(new SlotSharingGroup());
        if (!stage.flag("auto")) {
            vertex.setParallelism(stage.index("capacity"));
        }
        vertex.setMaxParallelism(job.maxParallelism(index));
        OperatorCoordinator.Provider coordinator = job.coordinator(index);
        if (coordinator != null) {
            vertex.addOperatorCoordinator(new SerializedValue<>(coordinator));
        }
        return vertex;
    }

    private static void connect(JobVertex producer, JobVertex consumer, Step input)
            throws Exception {
        int output = 2 * input.index("output");
        if (!input.flag("pointwise")) {
            Release.connect(producer, consumer, outputId(output), DistributionPattern.ALL_TO_ALL,
                    input.flag("also-pointwise"), false);
        }
        if (input.flag("pointwise") || input.flag("also-pointwise")) {
            Release.connect(producer, consumer, outputId(output + 1), DistributionPattern.POINTWISE,
                    false, input.flag("forward-max"));
        }
    }

    private static IntermediateDataSetID outputId(int output) {
        return new IntermediateDataSetID(new AbstractID(output, 2));
    }
}
