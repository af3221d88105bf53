// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.io.FileOutputFormat;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.connector.base.source.hybrid.HybridSource;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSink;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Small jobs that write each input row once, in shapes that a recovery can damage. */
public final class RowsJob {
    private RowsJob() {}

    /** Arguments: shape, input folder, output folder. Submits when standard input is closed. */
    @SuppressWarnings("deprecation")
    public static void main(String[] args) throws Exception {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
        DataStream<String> rows = shape(env, args[0], args[1]);
        Path output = new Path(args[2]);
        DataStreamSink<String> sink = args[0].equals("output-format")
                ? rows.writeUsingOutputFormat(new Lines(output))
                : rows.sinkTo(FileSink.forRowFormat(output, new SimpleStringEncoder<String>())
                        .build());
        env.getConfiguration()
                .getOptional(ConfigOptions.key("rows.sink-parallelism").intType().noDefaultValue())
                .ifPresent(sink::setParallelism);
        System.in.readAllBytes();
        env.executeAsync(args[0]);
    }

    private static DataStream<String> shape(StreamExecutionEnvironment env, String name,
            String input) {
        FileSource<String> old = files(input + "/old");
        FileSource<String> recent = files(input + "/recent");
        return switch (name) {
            case "distinct" -> read(env, files(input)).map(slow(10))
                    .keyBy(row -> row, Types.STRING).reduce((first, second) -> first).map(slow(60));
            case "merge" -> read(env, old).union(read(env, recent)).rebalance().map(slow(40))
                    .map(slow(30)).startNewChain();
            case "hybrid" -> read(env, HybridSource.builder(old).addSource(recent).build())
                    .map(slow(80)).rebalance();
            default -> read(env, files(input)).map(slow(80));
        };
    }

    private static FileSource<String> files(String folder) {
        return FileSource.forRecordStreamFormat(new TextLineInputFormat(), new Path(folder))
                .build();
    }

    private static DataStream<String> read(StreamExecutionEnvironment env,
            Source<String, ?, ?> source) {
        return env.fromSource(source, WatermarkStrategy.noWatermarks(), "rows", Types.STRING);
    }

    private static MapFunction<String, String> slow(int pauseMs) {
        return row -> {
            Thread.sleep(pauseMs);
            return row;
        };
    }

    /** Like TextOutputFormat, whose package differs between Flink 1.20 and 2.x. */
    private static final class Lines extends FileOutputFormat<String> {
        private static final long serialVersionUID = 1;

        Lines(Path folder) {
            super(folder);
            setWriteMode(FileSystem.WriteMode.OVERWRITE);
        }

        @Override
        public void writeRecord(String row) throws IOException {
            stream.write((row + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
