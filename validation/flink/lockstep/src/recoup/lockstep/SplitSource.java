// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.api.common.eventtime.WatermarkAlignmentParams;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.connector.file.src.FileSourceSplit;
import org.apache.flink.connector.file.src.PendingSplitsCheckpoint;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.runtime.source.coordinator.SourceCoordinatorProvider;

/** A source of numbered splits, whose snapshots have the size that the scenario states. */
record SplitSource(int splits, boolean hasSnapshots, int stateBytes, int splitBytes)
        implements Source<Void, FileSourceSplit, PendingSplitsCheckpoint<FileSourceSplit>> {
    private static final Path FILE = new Path("input");

    static FileSourceSplit split(int number) {
        return new FileSourceSplit(Integer.toString(number), FILE, number, 1, 0, 0);
    }

    /** Provides Flink's own coordinator, with a {@link TaskQueue} in place of its thread. */
    OperatorCoordinator.Provider provider(String name, OperatorID id) {
        return new Provider(name, id, this);
    }

    @Override
    public Boundedness getBoundedness() {
        return Boundedness.BOUNDED;
    }

    @Override
    public SourceReader<Void, FileSourceSplit> createReader(SourceReaderContext context) {
        throw new UnsupportedOperationException("the replay runs no task");
    }

    @Override
    public Enumerator createEnumerator(SplitEnumeratorContext<FileSourceSplit> context) {
        return enumerator(context,
                IntStream.range(0, splits).mapToObj(SplitSource::split).toList());
    }

    @Override
    public Enumerator restoreEnumerator(SplitEnumeratorContext<FileSourceSplit> context,
            PendingSplitsCheckpoint<FileSourceSplit> snapshot) {
        return enumerator(context, snapshot.getSplits());
    }

    private Enumerator enumerator(SplitEnumeratorContext<FileSourceSplit> context,
            Collection<FileSourceSplit> pool) {
        return hasSnapshots ? new Enumerator.WithSnapshots(context, pool)
                : new Enumerator(context, pool);
    }

    @Override
    public SimpleVersionedSerializer<FileSourceSplit> getSplitSerializer() {
        return new Serializer<>(split -> write(List.of(split), 0), bytes -> read(bytes, 0).get(0));
    }

    @Override
    public SimpleVersionedSerializer<PendingSplitsCheckpoint<FileSourceSplit>>
            getEnumeratorCheckpointSerializer() {
        return new Serializer<>(snapshot -> write(snapshot.getSplits(), stateBytes),
                bytes -> PendingSplitsCheckpoint.fromCollectionSnapshot(read(bytes, stateBytes)));
    }

    private int stride() {
        return Math.max(splitBytes, Integer.BYTES);
    }

    private byte[] write(Collection<FileSourceSplit> written, int headBytes) {
        ByteBuffer buffer = ByteBuffer.allocate(headBytes + written.size() * stride());
        int at = headBytes;
        for (FileSourceSplit split : written) {
            buffer.putInt(at, (int) split.offset());
            at += stride();
        }
        return buffer.array();
    }

    private List<FileSourceSplit> read(byte[] bytes, int headBytes) {
        return IntStream.iterate(headBytes, at -> at < bytes.length, at -> at + stride())
                .mapToObj(at -> split(ByteBuffer.wrap(bytes).getInt(at)))
                .toList();
    }

    private static final class Provider extends SourceCoordinatorProvider<FileSourceSplit> {
        private static final long serialVersionUID = 1;

        Provider(String name, OperatorID id, SplitSource source) {
            super(name, id, source, 1, WatermarkAlignmentParams.WATERMARK_ALIGNMENT_DISABLED, null);
        }

        @Override
        public OperatorCoordinator getCoordinator(OperatorCoordinator.Context context) {
            OperatorCoordinator coordinator = super.getCoordinator(context);
            Reflection.set(Reflection.get(coordinator, "context"), "coordinatorExecutor",
                    new CoordinatorThread(coordinator));
            return coordinator;
        }
    }

    /** The coordinator checks that its own thread calls it, so the replay's thread becomes that. */
    private static final class CoordinatorThread extends TaskQueue {
        private final Object factory;
        private boolean isAdopted;

        CoordinatorThread(OperatorCoordinator coordinator) {
            factory = Reflection.get(Reflection.get(coordinator, "context"),
                    "coordinatorThreadFactory");
        }

        @Override
        boolean drain() {
            if (!isAdopted) {
                Reflection.set(factory, "t", Thread.currentThread());
                isAdopted = true;
            }
            return super.drain();
        }
    }
}
