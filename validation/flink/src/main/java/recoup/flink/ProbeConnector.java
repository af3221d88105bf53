// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.flink.api.common.io.GenericInputFormat;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;
import org.apache.flink.table.catalog.Column;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.RowLevelModificationScanContext;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.sink.SinkV2Provider;
import org.apache.flink.table.connector.sink.abilities.SupportsOverwrite;
import org.apache.flink.table.connector.sink.abilities.SupportsPartitioning;
import org.apache.flink.table.connector.sink.abilities.SupportsRowLevelDelete;
import org.apache.flink.table.connector.sink.abilities.SupportsRowLevelUpdate;
import org.apache.flink.table.connector.sink.abilities.SupportsTruncate;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.connector.source.InputFormatProvider;
import org.apache.flink.table.connector.source.LookupTableSource;
import org.apache.flink.table.connector.source.ScanTableSource;
import org.apache.flink.table.connector.source.lookup.LookupFunctionProvider;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.factories.DynamicTableSinkFactory;
import org.apache.flink.table.factories.DynamicTableSourceFactory;
import org.apache.flink.table.functions.FunctionContext;
import org.apache.flink.table.functions.LookupFunction;

/** Empty tables that accept any option and record which of them a running task reads. */
public final class ProbeConnector implements DynamicTableSourceFactory, DynamicTableSinkFactory {
    // Flink serializes the readers, so only static fields connect them with the caller.
    static final Set<String> SCANS = ConcurrentHashMap.newKeySet();
    static final Set<String> LOOKUPS = ConcurrentHashMap.newKeySet();
    static final String CREATED_AS = "created-as";

    @Override
    public String factoryIdentifier() {
        return "probe";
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
    public DynamicTableSource createDynamicTableSource(Context context) {
        return new Source(context.getCatalogTable().getOptions()
                .getOrDefault(CREATED_AS, context.getObjectIdentifier().getObjectName()));
    }

    @Override
    public DynamicTableSink createDynamicTableSink(Context context) {
        return new Sink();
    }

    private record Source(String table) implements ScanTableSource, LookupTableSource {
        @Override
        public ChangelogMode getChangelogMode() {
            return ChangelogMode.insertOnly();
        }

        @Override
        public ScanRuntimeProvider getScanRuntimeProvider(ScanContext context) {
            return InputFormatProvider.of(new Scan(table));
        }

        @Override
        public LookupRuntimeProvider getLookupRuntimeProvider(LookupContext context) {
            return LookupFunctionProvider.of(new Lookup(table));
        }

        @Override
        public DynamicTableSource copy() {
            return new Source(table);
        }

        @Override
        public String asSummaryString() {
            return table;
        }
    }

    private static final class Scan extends GenericInputFormat<RowData> {
        private static final long serialVersionUID = 1;
        private final String table;

        Scan(String table) {
            this.table = table;
        }

        @Override
        public boolean reachedEnd() {
            SCANS.add(table);
            return true;
        }

        @Override
        public RowData nextRecord(RowData reuse) {
            return null;
        }
    }

    /** Public because Flink's generated code calls it. */
    public static final class Lookup extends LookupFunction {
        private static final long serialVersionUID = 1;
        private final String table;

        Lookup(String table) {
            this.table = table;
        }

        @Override
        public void open(FunctionContext context) {
            LOOKUPS.add(table);
        }

        @Override
        public Collection<RowData> lookup(RowData key) {
            return List.of();
        }
    }

    private static final class Sink implements DynamicTableSink, SupportsOverwrite,
            SupportsPartitioning, SupportsRowLevelDelete, SupportsRowLevelUpdate, SupportsTruncate {
        @Override
        public ChangelogMode getChangelogMode(ChangelogMode requested) {
            return requested;
        }

        @Override
        public SinkRuntimeProvider getSinkRuntimeProvider(DynamicTableSink.Context context) {
            return SinkV2Provider.of(new DiscardingSink<>());
        }

        @Override
        public DynamicTableSink copy() {
            return new Sink();
        }

        @Override
        public String asSummaryString() {
            return "probe";
        }

        @Override
        public RowLevelDeleteInfo applyRowLevelDelete(RowLevelModificationScanContext context) {
            return new RowLevelDeleteInfo() { };
        }

        @Override
        public RowLevelUpdateInfo applyRowLevelUpdate(
                List<Column> columns, RowLevelModificationScanContext context) {
            return new RowLevelUpdateInfo() { };
        }

        @Override
        public void applyOverwrite(boolean overwrite) {
        }

        @Override
        public void applyStaticPartition(Map<String, String> partition) {
        }

        @Override
        public void executeTruncation() {
        }
    }
}
