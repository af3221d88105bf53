// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.flink.connector.file.sink.compactor.ConcatFileCompactor;
import org.apache.flink.connector.file.sink.compactor.FileCompactStrategy;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** DataStream programs that each use one feature. */
final class FeatureJob {
    private FeatureJob() {}

    static void run(StreamExecutionEnvironment env, String feature, Path folder) throws Exception {
        SingleOutputStreamOperator<Long> numbers =
                NumberStreams.files(env, folder).rebalance().map(number -> number + 1);
        Path output = folder.resolve("output");
        String name = Submitter.name(folder);
        switch (feature) {
            case "compaction" -> {
                FileCompactStrategy strategy =
                        FileCompactStrategy.Builder.newBuilder().setSizeThreshold(1 << 20).build();
                numbers.sinkTo(NumberStreams.<Long>fileSink(output)
                        .enableCompact(strategy, new ConcatFileCompactor()).build()).uid("sink");
                env.executeAsync(name);
            }
            case "collect" -> {
                List<Long> rows = numbers.executeAndCollect(name, 1_000_000);
                Files.write(Files.createDirectories(output).resolve("rows"),
                        rows.stream().map(String::valueOf).toList());
            }
            case "cache-write", "cache-read" -> {
                DataStream<Long> cached = numbers.setParallelism(4).cache();
                if (feature.equals("cache-read")) {
                    NumberStreams.write(cached.rebalance(), folder.resolve("first"));
                    env.execute("helper");
                }
                NumberStreams.write(cached.rebalance(), output).setParallelism(2);
                // After a lost cache, execute() would submit the job again and hide the failure.
                env.executeAsync(name);
            }
            default -> throw new IllegalArgumentException("unknown feature " + feature);
        }
    }
}
