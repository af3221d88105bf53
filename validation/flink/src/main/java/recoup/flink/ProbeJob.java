// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.OutputStream;
import java.util.List;
import java.util.Random;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.sink.compactor.ConcatFileCompactor;
import org.apache.flink.connector.file.sink.compactor.FileCompactStrategy;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.table.functions.ScalarFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The jobs of probes.py. Each has a source of four subtasks and one slow stage. */
public final class ProbeJob {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeJob.class);
    private static final int ROWS = 6000;
    private static final int WRITERS = 6;
    private static final String JOIN =
            " slow(facts.f0 + ids.f0), facts.f1 FROM facts JOIN ids ON facts.f0 = ids.f0";

    private ProbeJob() {}

    /** Arguments: kind of job, output folder. */
    public static void main(String[] args) throws Exception {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
        String kind = args[0];
        switch (kind) {
            case "join" -> query(env, "SELECT /*+ SHUFFLE_HASH(ids) */" + JOIN);
            case "unhinted" -> query(env, "SELECT" + JOIN);
            case "sort" -> query(env, "SELECT slow(n), f1 FROM (SELECT f1, ROW_NUMBER()"
                    + " OVER (PARTITION BY MOD(f0, 100) ORDER BY f0) AS n FROM facts)");
            default -> {
                write(env, kind, new Path(args[1]));
                env.execute(kind.equals("timed") ? "timed-" + System.currentTimeMillis() : kind);
            }
        }
    }

    private static DataStream<Tuple2<Long, byte[]>> source(
            StreamExecutionEnvironment env, int rowBytes, int pauseMs) {
        return env.fromSequence(0, ROWS - 1).setParallelism(4)
                .map(new Produce(rowBytes, pauseMs)).name("produce").setParallelism(4);
    }

    private static void query(StreamExecutionEnvironment env, String select) {
        StreamTableEnvironment tables = StreamTableEnvironment.create(env);
        tables.createTemporarySystemFunction("slow", Slow.class);
        tables.createTemporaryView("facts", source(env, 10_000, 3));
        tables.createTemporaryView("ids", env.fromSequence(0, ROWS - 1).name("ids"));
        tables.executeSql("CREATE TABLE sink (n BIGINT, b BYTES) WITH ('connector' = 'blackhole')");
        tables.executeSql("INSERT INTO sink " + select);
    }

    private static void write(StreamExecutionEnvironment env, String kind, Path output) {
        boolean large = kind.startsWith("large");
        String padding = "x".repeat(large ? 100_000 : 0);
        int pauseMs = large || kind.equals("slow-compact") ? 0 : 10;
        var sink = FileSink.forRowFormat(output, new SimpleStringEncoder<String>());
        if (kind.endsWith("compact")) {
            sink = sink.enableCompact(
                    FileCompactStrategy.Builder.newBuilder().setSizeThreshold(1).build(),
                    kind.equals("slow-compact") ? new SlowCompactor() : new ConcatFileCompactor());
        }
        // Unlike rebalance(), this sends a row to the same writer in every attempt.
        source(env, 0, large ? 0 : 2)
                .partitionCustom((Long id, int width) -> (int) (id % width), row -> row.f0)
                .map(row -> {
                    Thread.sleep(pauseMs);
                    return row.f0 + "," + padding;
                }, Types.STRING).name("format").setParallelism(WRITERS)
                .sinkTo(sink.build()).uid("sink").setParallelism(WRITERS);
    }

    /** Adds bytes that cannot be compressed, and logs how many rows the subtask has produced. */
    private static final class Produce extends RichMapFunction<Long, Tuple2<Long, byte[]>> {
        private static final long serialVersionUID = 1;
        private final int rowBytes;
        private final int pauseMs;
        private int rows;

        Produce(int rowBytes, int pauseMs) {
            this.rowBytes = rowBytes;
            this.pauseMs = pauseMs;
        }

        @Override
        public Tuple2<Long, byte[]> map(Long id) throws InterruptedException {
            Thread.sleep(pauseMs);
            byte[] bytes = new byte[rowBytes];
            new Random(id).nextBytes(bytes);
            rows++;
            return Tuple2.of(id, bytes);
        }

        @Override
        public void close() {
            LOG.info("Produced {} rows", rows);
        }
    }

    /** Takes 40 s for all rows, and logs when the first one arrives. */
    public static final class Slow extends ScalarFunction {
        private static final long serialVersionUID = 1;
        private int rows;

        /** Returns the value. Every tenth call pauses. */
        public Long eval(Long value) throws InterruptedException {
            if (rows == 0) {
                LOG.info("First row");
            }
            if (rows++ % 10 == 0) {
                Thread.sleep(66);
            }
            return value;
        }
    }

    /** Lengthens the time between the first commit and the last. */
    private static final class SlowCompactor extends ConcatFileCompactor {
        private static final long serialVersionUID = 1;

        @Override
        protected void doCompact(List<Path> inputs, OutputStream output) throws Exception {
            Thread.sleep(8000);
            super.doCompact(inputs, output);
        }
    }
}
