// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.api.connector.source.SupportsBatchSnapshot;
import org.apache.flink.connector.file.src.FileSourceSplit;
import org.apache.flink.connector.file.src.PendingSplitsCheckpoint;
import org.apache.flink.connector.file.src.assigners.FileSplitAssigner;
import org.apache.flink.connector.file.src.impl.StaticFileSplitEnumerator;

/**
 * The enumerator of Flink's file source, without batch snapshots. Which split of its pool comes
 * next is a connector's choice, so the run makes it.
 */
class Enumerator
        implements SplitEnumerator<FileSourceSplit, PendingSplitsCheckpoint<FileSourceSplit>> {
    private final Pool pool = new Pool();
    private final StaticFileSplitEnumerator flink;

    Enumerator(SplitEnumeratorContext<FileSourceSplit> context,
            Collection<FileSourceSplit> splits) {
        pool.addSplits(splits);
        flink = new StaticFileSplitEnumerator(context, pool);
    }

    /** The same with batch snapshots. */
    static final class WithSnapshots extends Enumerator implements SupportsBatchSnapshot {
        WithSnapshots(SplitEnumeratorContext<FileSourceSplit> context,
                Collection<FileSourceSplit> splits) {
            super(context, splits);
        }
    }

    int poolSize() {
        return pool.splits.size();
    }

    boolean has(int split) {
        return pool.splits.containsKey(split);
    }

    /** Chooses the answer to the next request. */
    void offer(int split) {
        pool.next = split;
    }

    @Override
    public void start() {
        flink.start();
    }

    @Override
    public void handleSplitRequest(int subtask, String host) {
        flink.handleSplitRequest(subtask, host);
    }

    @Override
    public void addSplitsBack(List<FileSourceSplit> splits, int subtask) {
        flink.addSplitsBack(splits, subtask);
    }

    @Override
    public void addReader(int subtask) {
        flink.addReader(subtask);
    }

    @Override
    public PendingSplitsCheckpoint<FileSourceSplit> snapshotState(long checkpoint) {
        return flink.snapshotState(checkpoint);
    }

    @Override
    public void close() throws IOException {
        flink.close();
    }

    private static final class Pool implements FileSplitAssigner {
        private final Map<Integer, FileSourceSplit> splits = new HashMap<>();
        private int next;

        @Override
        public Optional<FileSourceSplit> getNext(String host) {
            return Optional.ofNullable(splits.remove(next));
        }

        @Override
        public void addSplits(Collection<FileSourceSplit> added) {
            added.forEach(split -> splits.put((int) split.offset(), split));
        }

        @Override
        public Collection<FileSourceSplit> remainingSplits() {
            return splits.values();
        }
    }
}
