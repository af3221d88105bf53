// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.apache.flink.api.common.serialization.Encoder;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.core.fs.Path;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.sink.SinkV2Provider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.factories.DynamicTableSinkFactory;

/** The SQL connector "file-sink": a committing Sink V2 for one BIGINT column. */
public final class FileSinkConnector implements DynamicTableSinkFactory {
    @Override
    public String factoryIdentifier() {
        return "file-sink";
    }

    @Override
    public Set<ConfigOption<?>> requiredOptions() {
        return Set.of();
    }

    @Override
    public Set<ConfigOption<?>> optionalOptions() {
        return Set.of();
    }

    @Override
    public DynamicTableSink createDynamicTableSink(Context context) {
        return new TableSink(context.getCatalogTable().getOptions().get("path"));
    }

    private record TableSink(String path) implements DynamicTableSink {
        @Override
        public ChangelogMode getChangelogMode(ChangelogMode requested) {
            return ChangelogMode.insertOnly();
        }

        @Override
        public SinkRuntimeProvider getSinkRuntimeProvider(DynamicTableSink.Context context) {
            Encoder<RowData> lines = (row, out) ->
                    out.write((row.getLong(0) + "\n").getBytes(StandardCharsets.UTF_8));
            return SinkV2Provider.of(FileSink.forRowFormat(new Path(path), lines).build());
        }

        @Override
        public DynamicTableSink copy() {
            return this;
        }

        @Override
        public String asSummaryString() {
            return "file-sink";
        }
    }
}
