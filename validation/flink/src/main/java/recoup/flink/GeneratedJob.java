// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSink;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.ProcessFunction;
import org.apache.flink.streaming.api.functions.co.BroadcastProcessFunction;
import org.apache.flink.util.Collector;
import org.apache.flink.util.OutputTag;

/** A random DataStream job whose rows do not depend on its parallelism or schedule. */
final class GeneratedJob {
    private static final OutputTag<Long> THIRDS = new OutputTag<>("thirds", Types.LONG);
    private final StreamExecutionEnvironment env;
    private final SplittableRandom random;
    private final Path folder;
    private final List<DataStream<Long>> streams = new ArrayList<>();
    private final List<DataStream<Long>> leaves = new ArrayList<>();

    GeneratedJob(StreamExecutionEnvironment env, long seed, Path folder) {
        this.env = env;
        this.random = new SplittableRandom(seed);
        this.folder = folder;
    }

    void submit() throws Exception {
        for (int i = random.nextInt(1, 3); i > 0; i--) {
            add(vary(source()));
        }
        for (int i = random.nextInt(2, 6); i > 0; i--) {
            add(operator());
        }
        for (int i = 0; i < leaves.size(); i++) {
            sink(leaves.get(i), folder.resolve("output").resolve("sink-" + i));
        }
        env.executeAsync(Submitter.name(folder));
    }

    private void add(DataStream<Long> stream) {
        streams.add(stream);
        leaves.add(stream);
    }

    /** Often a stream that already has a consumer, so that outputs are shared or separate. */
    private DataStream<Long> input() {
        List<DataStream<Long>> choices =
                leaves.isEmpty() || random.nextBoolean() ? streams : leaves;
        DataStream<Long> stream = choices.get(random.nextInt(choices.size()));
        leaves.remove(stream);
        return stream;
    }

    private SingleOutputStreamOperator<Long> vary(SingleOutputStreamOperator<Long> operator) {
        return random.nextInt(5) < 2 ? operator.setParallelism(random.nextInt(1, 6)) : operator;
    }

    private SingleOutputStreamOperator<Long> source() {
        long count = random.nextLong(300, 1500);
        return switch (random.nextInt(4)) {
            case 0 -> NumberStreams.restarting(env, count);
            case 1 -> env.fromSequence(1, count);
            default -> NumberStreams.files(env, folder);
        };
    }

    private DataStream<Long> exchange(DataStream<Long> stream) {
        return switch (random.nextInt(7)) {
            case 0, 1 -> stream.rescale();
            case 2 -> stream.keyBy(number -> number % 97, Types.LONG);
            case 3 -> stream.shuffle();
            case 4 -> stream.global();
            default -> stream.rebalance();
        };
    }

    private DataStream<Long> operator() {
        return switch (random.nextInt(8)) {
            case 0 -> vary(input().keyBy(number -> number % 701, Types.LONG).reduce(Long::sum));
            case 1 -> vary(map(input().rescale().union(input().rebalance())));
            case 2 -> vary(input().connect(input().broadcast(
                    new MapStateDescriptor<>("unused", Types.LONG, Types.LONG)))
                    .process(new Shift()));
            case 3 -> forward();
            case 4 -> split();
            default -> vary(map(exchange(input())));
        };
    }

    private DataStream<Long> forward() {
        SingleOutputStreamOperator<Long> producer = map(exchange(input()));
        SingleOutputStreamOperator<Long> consumer = map(producer.forward()).startNewChain();
        streams.add(producer);
        if (random.nextBoolean()) {
            consumer.setParallelism(producer.setParallelism(random.nextInt(1, 6)).getParallelism());
        }
        return consumer;
    }

    private DataStream<Long> split() {
        SingleOutputStreamOperator<Long> rest = vary(exchange(input()).process(new Thirds()));
        add(rest.getSideOutput(THIRDS));
        return rest;
    }

    private void sink(DataStream<Long> stream, Path output) {
        DataStream<Long> rows = random.nextBoolean() ? exchange(stream) : stream;
        if (random.nextInt(4) > 0) {
            vary(NumberStreams.write(rows, output));
            return;
        }
        DataStreamSink<Long> sink = rows.sinkTo(NumberStreams.<Long>fileSink(output).build());
        if (random.nextBoolean()) {
            sink.setParallelism(random.nextInt(1, 4));
        }
    }

    private static SingleOutputStreamOperator<Long> map(DataStream<Long> stream) {
        return stream.map(number -> 5 * number + 1);
    }

    private static final class Thirds extends ProcessFunction<Long, Long> {
        private static final long serialVersionUID = 1;

        @Override
        public void processElement(Long number, Context context, Collector<Long> out) {
            if (number % 3 == 0) {
                context.output(THIRDS, number);
            } else {
                out.collect(number);
            }
        }
    }

    /** A batch job reads the broadcast input first, so every row depends on all of it. */
    private static final class Shift extends BroadcastProcessFunction<Long, Long, Long> {
        private static final long serialVersionUID = 1;
        private long offset;

        @Override
        public void processBroadcastElement(Long number, Context context, Collector<Long> out) {
            offset += 1 + number % 1000;
        }

        @Override
        public void processElement(Long number, ReadOnlyContext context, Collector<Long> out) {
            out.collect(number + offset);
        }
    }
}
