// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.RichFilterFunction;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.api.connector.source.lib.NumberSequenceSource;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Sources and sinks of numbers. */
final class NumberStreams {
    private NumberStreams() {}

    /** Reads the folder "input" beside a run's folder. */
    static SingleOutputStreamOperator<Long> files(StreamExecutionEnvironment env, Path folder) {
        FileSource<String> source = FileSource.forRecordStreamFormat(new TextLineInputFormat(),
                uri(folder.resolveSibling("input"))).build();
        return env.fromSource(source, WatermarkStrategy.noWatermarks(), "files").map(Long::valueOf);
    }

    /** A source without SupportsBatchSnapshot. The harness knows it by its name. */
    static SingleOutputStreamOperator<Long> restarting(StreamExecutionEnvironment env, long count) {
        return env.fromSource(new Restarting(count), WatermarkStrategy.noWatermarks(), "restarting",
                Types.LONG);
    }

    static <T> FileSink.DefaultRowFormatBuilder<T> fileSink(Path output) {
        return FileSink.forRowFormat(uri(output), new SimpleStringEncoder<T>());
    }

    /** Writes one file per subtask, which a later attempt replaces. */
    static SingleOutputStreamOperator<Long> write(DataStream<Long> numbers, Path output) {
        return numbers.filter(new Replace(output.toString())).name("write");
    }

    private static org.apache.flink.core.fs.Path uri(Path path) {
        return new org.apache.flink.core.fs.Path(path.toUri());
    }

    private static final class Restarting extends NumberSequenceSource {
        private static final long serialVersionUID = 1;

        Restarting(long count) {
            super(1, count);
        }

        @Override
        @SuppressWarnings("unchecked")
        public SplitEnumerator<NumberSequenceSplit, Collection<NumberSequenceSplit>>
                createEnumerator(SplitEnumeratorContext<NumberSequenceSplit> context) {
            Object inner = super.createEnumerator(context);
            return (SplitEnumerator<NumberSequenceSplit, Collection<NumberSequenceSplit>>)
                    Proxy.newProxyInstance(getClass().getClassLoader(),
                            new Class<?>[] {SplitEnumerator.class},
                            (proxy, method, arguments) -> method.invoke(inner, arguments));
        }
    }

    private static final class Replace extends RichFilterFunction<Long> {
        private static final long serialVersionUID = 1;
        private final String folder;
        private final List<String> rows = new ArrayList<>();

        Replace(String folder) {
            this.folder = folder;
        }

        @Override
        public boolean filter(Long number) {
            rows.add(number.toString());
            return false;
        }

        @Override
        public void close() throws IOException {
            int subtask = getRuntimeContext().getTaskInfo().getIndexOfThisSubtask();
            Files.write(Files.createDirectories(Path.of(folder)).resolve("part-" + subtask), rows);
        }
    }
}
