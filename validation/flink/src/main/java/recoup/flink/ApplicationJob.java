// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.nio.file.Files;
import java.nio.file.Paths;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.functions.ScalarFunction;

/**
 * The main() of an application. It executes a file with one step per line: a SQL statement,
 * "RMDIR FOLDER", or "COPY OUTPUT INPUT [FORWARDED-INPUT]" for a DataStream job with a FileSink.
 */
public final class ApplicationJob {
    private ApplicationJob() {}

    /** Takes the path of the file. A query prints its first column. */
    public static void main(String[] arguments) throws Exception {
        TableEnvironment tables = TableEnvironment.create(EnvironmentSettings.inBatchMode());
        tables.createTemporarySystemFunction("slow", Slow.class);
        for (String step : Files.readAllLines(Paths.get(arguments[0]))) {
            String[] words = step.split(" ");
            switch (words[0]) {
                case "RMDIR" -> delete(new Path(words[1]));
                case "COPY" -> copy(words);
                case "SELECT" -> tables.executeSql(step).collect()
                        .forEachRemaining(row -> System.out.println(row.getField(0)));
                default -> tables.executeSql(step);
            }
        }
    }

    private static void delete(Path folder) throws Exception {
        folder.getFileSystem().delete(folder, true);
    }

    private static void copy(String[] words) throws Exception {
        StreamExecutionEnvironment job = StreamExecutionEnvironment.getExecutionEnvironment();
        Slow slow = new Slow();
        DataStream<String> rows = read(job, words[2]).keyBy(row -> row, Types.STRING)
                .map(row -> slow.eval(Long.valueOf(row)).toString()).name("pace");
        if (words.length > 3) {
            rows = read(job, words[3]).forward().union(rows.rebalance()).map(row -> row);
        }
        Path output = new Path(words[1]);
        rows.sinkTo(FileSink.forRowFormat(output, new SimpleStringEncoder<String>()).build());
        job.execute();
    }

    private static DataStream<String> read(StreamExecutionEnvironment job, String folder) {
        FileSource<String> source = FileSource
                .forRecordStreamFormat(new TextLineInputFormat(), new Path(folder)).build();
        return job.fromSource(source, WatermarkStrategy.noWatermarks(), "files");
    }

    /** Makes a subtask last long enough for an aimed crash. */
    public static final class Slow extends ScalarFunction {
        private static final long serialVersionUID = 1;
        private static final long DELAY_MS = 5000;
        private transient boolean hasWaited;

        /** Returns its argument, after a delay in the first call. */
        public Long eval(Long value) throws InterruptedException {
            if (!hasWaited) {
                Thread.sleep(DELAY_MS);
                hasWaited = true;
            }
            return value;
        }
    }
}
