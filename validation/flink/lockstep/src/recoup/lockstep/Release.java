// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import org.apache.flink.FlinkVersion;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.configuration.BatchExecutionOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.executiongraph.failover.RestartBackoffTimeStrategy;
import org.apache.flink.runtime.executiongraph.failover.RestartBackoffTimeStrategyFactoryLoader;
import org.apache.flink.runtime.io.network.partition.ResultPartitionType;
import org.apache.flink.runtime.jobgraph.DistributionPattern;
import org.apache.flink.runtime.jobgraph.IntermediateDataSet;
import org.apache.flink.runtime.jobgraph.IntermediateDataSetID;
import org.apache.flink.runtime.jobgraph.JobEdge;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.JobVertexID;
import org.apache.flink.runtime.scheduler.adaptivebatch.DefaultVertexParallelismAndInputInfosDecider;
import org.apache.flink.streaming.api.graph.StreamGraphHasherV2;

/** What is called differently in Flink 1.20 and in Flink 2.x. */
final class Release {
    private Release() {}

    static boolean isFlink1() {
        return FlinkVersion.current().toString().startsWith("1.");
    }

    /** On Flink 2.x, a vertex has the ID that a StreamGraph would derive from its name. */
    static JobVertexID vertexId(int stage, String name) throws Exception {
        return isFlink1() ? new JobVertexID(stage, 0) : new JobVertexID((byte[])
                StreamGraphHasherV2.class.getMethod("generateUserSpecifiedHash", String.class)
                        .invoke(null, name));
    }

    /** Flink 1.20 has a class of its own for durations. */
    static Object timeout(Duration duration) throws Exception {
        return isFlink1() ? Class.forName("org.apache.flink.api.common.time.Time")
                .getMethod("fromDuration", Duration.class).invoke(null, duration) : duration;
    }

    /** Flink 1.20 also asks the job's code for a strategy. */
    static RestartBackoffTimeStrategy restartStrategy(Configuration config) throws Exception {
        Object ofJob = isFlink1() ? ExecutionConfig.class.getMethod("getRestartStrategy")
                .invoke(new ExecutionConfig()) : null;
        var factory = (RestartBackoffTimeStrategy.Factory) Reflection.call(
                RestartBackoffTimeStrategyFactoryLoader.class,
                "createRestartBackoffTimeStrategyFactory", ofJob, config, false);
        return factory.create();
    }

    /** Flink 2.x also takes the factor and the threshold of a skew, which these inputs lack. */
    static Object decider(Configuration config) throws Exception {
        return Reflection.call(DefaultVertexParallelismAndInputInfosDecider.class, "from",
                config.get(BatchExecutionOptions.ADAPTIVE_AUTO_PARALLELISM_MAX_PARALLELISM), config,
                1.0, Long.MAX_VALUE);
    }

    /** Adds a blocking edge. Consumers with the same {@code output} share it. */
    static void connect(JobVertex producer, JobVertex consumer, IntermediateDataSetID output,
            DistributionPattern pattern, boolean isBroadcast, boolean isForward) throws Exception {
        Object[] arguments = {producer, pattern, ResultPartitionType.BLOCKING, output, isBroadcast,
            isForward};
        int count = isFlink1() ? arguments.length - 1 : arguments.length;
        Method connect = Arrays.stream(JobVertex.class.getMethods())
                .filter(method -> method.getName().equals("connectNewDataSetAsInput")
                        && method.getParameterCount() == count)
                .findFirst().orElseThrow();
        var edge = (JobEdge) Reflection.invoke(connect, consumer, Arrays.copyOf(arguments, count));
        if (isFlink1()) {
            JobEdge.class.getMethod("setForward", boolean.class).invoke(edge, isForward);
        } else {
            IntermediateDataSet.class.getMethod("increaseNumJobEdgesToCreate")
                    .invoke(edge.getSource());
        }
    }
}
