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

/** Redistributes rows of "sensor,value", and sums them by sensor, by site and by region. */
public final class SensorsJob {
    private static final int SITES = 2400;
    private static final int REGIONS = 1200;

    private SensorsJob() {}

    /** Arguments: name, input folder, output folder. Submits when standard input is closed. */
    public static void main(String[] args) throws Exception {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
        FileSource<String> files = FileSource
                .forRecordStreamFormat(new TextLineInputFormat(), new Path(args[1])).build();
        DataStream<String> readings = env
                .fromSource(files, WatermarkStrategy.noWatermarks(), "readings").map(slow(37))
                .rebalance().map(slow(80)).name("calibrate");
        DataStream<String> sensors = sums(readings, "sensors").map(slow(310));
        DataStream<String> sites = sums(sensors.map(group(SITES)), "sites").map(slow(500));
        sums(sites.map(group(REGIONS)), "regions").map(slow(700))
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
