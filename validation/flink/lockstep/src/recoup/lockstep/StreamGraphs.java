// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ExecutionOptions;
import org.apache.flink.runtime.jobgraph.JobType;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.streaming.api.environment.CheckpointConfig;
import org.apache.flink.streaming.api.graph.GlobalStreamExchangeMode;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamGraphGenerator;
import org.apache.flink.streaming.api.operators.AbstractStreamOperatorFactory;
import org.apache.flink.streaming.api.operators.ChainingStrategy;
import org.apache.flink.streaming.api.operators.CoordinatedOperatorFactory;
import org.apache.flink.streaming.api.operators.StreamMap;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.StreamOperatorParameters;
import org.apache.flink.streaming.api.transformations.StreamExchangeMode;
import org.apache.flink.streaming.runtime.partitioner.BroadcastPartitioner;
import org.apache.flink.streaming.runtime.partitioner.ForwardPartitioner;
import org.apache.flink.streaming.runtime.partitioner.KeyGroupStreamPartitioner;
import org.apache.flink.streaming.runtime.partitioner.RescalePartitioner;
import org.apache.flink.streaming.runtime.partitioner.StreamPartitioner;
import org.apache.flink.util.OutputTag;

/** Builds a job as a StreamGraph, from which Flink 2.x creates the vertices while the job runs. */
final class StreamGraphs {
    private static final String GROUP = StreamGraphGenerator.DEFAULT_SLOT_SHARING_GROUP;
    private static final KeySelector<Long, Long> KEY = row -> row;

    private final Job job;
    private final StreamGraph graph = new StreamGraph(new Configuration(), new ExecutionConfig(),
            new CheckpointConfig(), SavepointRestoreSettings.none());
    private int nextVirtualId; // a stage's node has the number of the stage

    /** One edge into a stage. Edges share an output if they have the same tag and partitioner. */
    private record Edge(int producer, int tag, StreamPartitioner<?> partitioner) {}

    private StreamGraphs(Job job) {
        this.job = job;
        nextVirtualId = job.size();
    }

    static StreamGraph of(Job job) throws Exception {
        StreamGraphs builder = new StreamGraphs(job);
        StreamGraph graph = builder.graph;
        graph.setJobName("lockstep");
        graph.setJobType(JobType.BATCH);
        graph.setDynamic(true);
        graph.setAutoParallelismEnabled(true);
        graph.setGlobalStreamExchangeMode(GlobalStreamExchangeMode.ALL_EDGES_BLOCKING);
        StreamGraph.class.getMethod("setJobId", JobID.class).invoke(graph, job.id());
        for (int stage = 0; stage < job.size(); stage++) {
            builder.addStage(stage);
        }
        return graph;
    }

    private void addStage(int index) {
        Step stage = job.stage(index);
        List<Edge> edges = edges(index);
        OperatorCoordinator.Provider coordinator = job.coordinator(index);
        Operator operator = coordinator != null ? new Coordinated(coordinator) : new Operator();
        if (edges.isEmpty()) {
            graph.addLegacySource(index, GROUP, null, operator, null, Types.LONG, job.name(index));
        } else {
            graph.addMultipleInputOperator(index, GROUP, null, operator,
                    Collections.<TypeInformation<?>>nCopies(edges.size(), Types.LONG), Types.LONG,
                    job.name(index));
        }
        graph.setBufferTimeout(index, ExecutionOptions.DISABLED_NETWORK_BUFFER_TIMEOUT);
        graph.setTransformationUID(index, job.name(index));
        graph.setSupportsConcurrentExecutionAttempts(index, stage.flag("copies"));
        graph.setParallelism(index, stage.flag("auto") ? 1 : stage.index("capacity"),
                !stage.flag("auto"));
        graph.setMaxParallelism(index, job.ownMaxParallelism(index));
        for (int i = 0; i < edges.size(); i++) {
            connect(edges.get(i), index, i + 1);
        }
    }

    private List<Edge> edges(int stage) {
        List<Edge> edges = new ArrayList<>();
        for (Step input : job.inputs(stage)) {
            int producer = input.index("from");
            int tag = input.index("output");
            if (!input.flag("pointwise")) {
                edges.add(new Edge(producer, tag, input.flag("also-pointwise")
                        ? new BroadcastPartitioner<>() : new KeyGroupStreamPartitioner<>(KEY, 1)));
            }
            if (input.flag("pointwise") || input.flag("also-pointwise")) {
                edges.add(new Edge(producer, tag, input.flag("forward-max")
                        ? new ForwardPartitioner<>() : new RescalePartitioner<>()));
            }
        }
        return edges;
    }

    private void connect(Edge edge, int consumer, int input) {
        int tagged = nextVirtualId++;
        int partitioned = nextVirtualId++;
        graph.addVirtualSideOutputNode(edge.producer(), tagged,
                new OutputTag<>("output-" + edge.tag(), Types.LONG));
        graph.addVirtualPartitionNode(tagged, partitioned, edge.partitioner(),
                StreamExchangeMode.BATCH);
        graph.addEdge(partitioned, consumer, input);
    }

    /** The only operator of a stage. */
    private static class Operator extends AbstractStreamOperatorFactory<Long> {
        private static final long serialVersionUID = 1;

        Operator() {
            setChainingStrategy(ChainingStrategy.NEVER);
        }

        @Override
        public <T extends StreamOperator<Long>> T createStreamOperator(
                StreamOperatorParameters<Long> parameters) {
            throw new UnsupportedOperationException("the replay runs no task");
        }

        @Override
        @SuppressWarnings("rawtypes")
        public Class<? extends StreamOperator> getStreamOperatorClass(ClassLoader loader) {
            return StreamMap.class;
        }
    }

    private static final class Coordinated extends Operator
            implements CoordinatedOperatorFactory<Long> {
        private static final long serialVersionUID = 1;

        private final OperatorCoordinator.Provider provider;

        Coordinated(OperatorCoordinator.Provider provider) {
            this.provider = provider;
        }

        @Override
        public OperatorCoordinator.Provider getCoordinatorProvider(String name, OperatorID id) {
            return provider;
        }
    }
}
