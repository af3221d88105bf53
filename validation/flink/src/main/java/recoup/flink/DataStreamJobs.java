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

/** Batch jobs that read rows of numbers from a FileSource and write sums to a FileSink. */
public final class DataStreamJobs {
    private static final int USERS_PER_TEAM = 3;
    private static final int EXPONENT = 700_000;
    private static final int BUCKETS = 101;

    private DataStreamJobs() {}

    /** Arguments: job, input folder, output folder. Submits when standard input is closed. */
    public static void main(String[] args) throws Exception {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
        FileSource<String> files = FileSource
                .forRecordStreamFormat(new TextLineInputFormat(), new Path(args[1])).build();
        DataStream<String> input = env.fromSource(files, WatermarkStrategy.noWatermarks(), "rows");
        DataStream<String> rows = switch (args[0]) {
            case "visits" -> visits(input);
            case "primes" -> primes(input);
            default -> throw new IllegalArgumentException("unknown job: " + args[0]);
        };
        rows.sinkTo(FileSink.forRowFormat(new Path(args[2]), new SimpleStringEncoder<String>())
                .build());
        System.in.readAllBytes();
        env.executeAsync(args[0]);
    }

    /** Sums "user,seconds" by user and then by team. Each step waits, as for a remote service. */
    private static DataStream<String> visits(DataStream<String> input) {
        DataStream<String> users = sums(input.map(slow(16))).map(slow(80));
        return sums(users.map(row -> field(row, 0) / USERS_PER_TEAM + "," + field(row, 1)))
                .map(slow(240));
    }

    /** Finds the primes among the numbers, and sums a power of three modulo each of them. */
    private static DataStream<String> primes(DataStream<String> input) {
        return sums(input.filter(row -> isPrime(field(row, 0))).rebalance()
                .map(row -> field(row, 0) % BUCKETS + "," + power(field(row, 0))));
    }

    /** Trial division of an odd number. */
    private static boolean isPrime(long number) {
        for (long divisor = 3; divisor * divisor <= number; divisor += 2) {
            if (number % divisor == 0) {
                return false;
            }
        }
        return true;
    }

    private static long power(long modulus) {
        long result = 1;
        for (int i = 0; i < EXPONENT; i++) {
            result = result * 3 % modulus;
        }
        return result;
    }

    private static DataStream<String> sums(DataStream<String> rows) {
        return rows.keyBy(row -> field(row, 0), Types.LONG)
                .reduce((a, b) -> field(a, 0) + "," + (field(a, 1) + field(b, 1)));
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
}
