// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Sums "film,stars" by film, then by director and by studio, and then both by country. */
public final class RatingsJob {
    private static final int DIRECTORS = 1500;
    private static final int STUDIOS = 1100;
    private static final int COUNTRIES = 700;

    private RatingsJob() {}

    /** Arguments: name, input folder, output folder. Submits when standard input is closed. */
    public static void main(String[] args) throws Exception {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
        FileSource<String> files = FileSource
                .forRecordStreamFormat(new TextLineInputFormat(), new Path(args[1])).build();
        DataStream<String> films = sums(env.fromSource(files, WatermarkStrategy.noWatermarks(),
                "ratings").map(slow(10)), "films").map(slow(36));
        DataStream<String> directors = sums(films.map(group(DIRECTORS)), "directors").map(slow(60));
        DataStream<String> studios = sums(films.map(group(STUDIOS)), "studios").map(slow(80));
        sums(directors.map(group(COUNTRIES)).union(studios.map(group(COUNTRIES))), "countries")
                .map(slow(130))
                .sinkTo(FileSink.forRowFormat(new Path(args[2]), new SimpleStringEncoder<String>())
                        .build());
        System.in.readAllBytes();
        env.executeAsync(args[0]);
    }

    private static DataStream<String> sums(DataStream<String> rows, String name) {
        return rows.keyBy(row -> field(row, 0), Types.LONG)
                .reduce((a, b) -> field(a, 0) + "," + (field(a, 1) + field(b, 1))).name(name);
    }

    private static MapFunction<String, String> group(int groups) {
        return row -> field(row, 0) % groups + "," + field(row, 1);
    }

    private static long field(String row, int index) {
        return Long.parseLong(row.split(",")[index]);
    }

    /** Waits for each row, as for a remote service. */
    private static MapFunction<String, String> slow(int pauseMs) {
        return row -> {
            Thread.sleep(pauseMs);
            return row;
        };
    }
}
