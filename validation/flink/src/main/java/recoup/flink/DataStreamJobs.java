// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.IOException;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.io.GenericInputFormat;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.io.GenericInputSplit;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.transformations.LegacySourceTransformation;

/** Batch jobs that sum rows of the form "key,amount" and write the sums to a FileSink. */
public final class DataStreamJobs {
    private DataStreamJobs() {}

    /** Arguments: job, input folder, output folder. Submits when standard input is closed. */
    public static void main(String[] args) throws Exception {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
        DataStream<String> rows = switch (args[0]) {
            case "totals" -> trips(env, args[1]);
            case "meters" -> meters(env);
            default -> throw new IllegalArgumentException("unknown job: " + args[0]);
        };
        rows.keyBy(row -> field(row, 0), Types.LONG)
                .reduce((a, b) -> field(a, 0) + "," + (field(a, 1) + field(b, 1)))
                .map(slow(90))
                .sinkTo(FileSink.forRowFormat(new Path(args[2]), new SimpleStringEncoder<String>())
                        .build());
        System.in.readAllBytes();
        env.executeAsync(args[0]);
    }

    private static DataStream<String> trips(StreamExecutionEnvironment env, String input) {
        FileSource<String> files = FileSource
                .forRecordStreamFormat(new TextLineInputFormat(), new Path(input, "trips")).build();
        return env.fromSource(files, WatermarkStrategy.noWatermarks(), "trips").map(slow(20));
    }

    /** A diamond: two branches read one InputFormat source. */
    private static DataStream<String> meters(StreamExecutionEnvironment env) {
        env.setParallelism(4);
        DataStream<String> source = env.createInput(new Readings(), Types.STRING).setParallelism(6);
        // Batch mode needs a bounded source. The SQL planner marks InputFormat sources likewise.
        ((LegacySourceTransformation<?>) source.getTransformation())
                .setBoundedness(Boundedness.BOUNDED);
        DataStream<String> readings = source.map(slow(20)).setParallelism(6);
        return readings.rebalance().map(slow(5)).name("day").setParallelism(3)
                .union(readings.rebalance().map(slow(8)).name("night").setParallelism(5));
    }

    private static long field(String row, int index) {
        return Long.parseLong(row.split(",")[index]);
    }

    private static MapFunction<String, String> slow(int pauseMs) {
        return row -> {
            Thread.sleep(pauseMs);
            return row;
        };
    }

    /** Split n has the keys below 50 + 20 n, each with the amount n + 1. */
    private static final class Readings extends GenericInputFormat<String> {
        private static final long serialVersionUID = 1;
        private int key;

        @Override
        public void open(GenericInputSplit split) throws IOException {
            super.open(split);
            key = 0;
        }

        @Override
        public boolean reachedEnd() {
            return key >= 50 + 20 * partitionNumber;
        }

        @Override
        public String nextRecord(String reuse) {
            return key++ + "," + (partitionNumber + 1);
        }
    }
}
