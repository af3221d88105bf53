// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.apache.flink.runtime.execution.ExecutionState;
import org.apache.flink.runtime.source.event.RequestSplitEvent;
import org.apache.flink.util.FlinkException;
import recoup.lockstep.Difference.Topic;

/** The split requests of one JobManager's readers. A range of splits is requested one by one. */
final class Readers {
    private final Job job;
    private final JobManager flink;
    private final PriorityQueue<Range> due = new PriorityQueue<>(
            Comparator.comparingLong(Range::nextNs));
    private final List<Range> open = new ArrayList<>();

    Readers(Job job, JobManager flink) {
        this.job = job;
        this.flink = flink;
    }

    void add(Attempt reader, Step splits) {
        Range range = new Range(reader, splits);
        due.add(range);
        open.add(range);
    }

    void requestUntil(long timeNs) throws FlinkException {
        while (!due.isEmpty() && due.peek().nextNs() <= timeNs) {
            Range range = due.poll();
            if (range.left() > 0 && range.runner() != null) {
                request(range);
                due.add(range);
            }
        }
    }

    /** A copy that wins has read all splits of its subtask, sooner than the first attempt would. */
    void requestAll(Attempt winner) throws FlinkException {
        for (Range range : open) {
            while (range.reader.rivals() == winner.rivals() && range.left() > 0) {
                request(range);
            }
        }
    }

    private void request(Range range) throws FlinkException {
        int stage = range.reader.stage();
        int split = range.step.index("first") + range.requested++;
        Enumerator enumerator = flink.enumerator(stage);
        if (!enumerator.has(split)) {
            throw new Difference(Topic.OUTPUT, "split " + split + " of " + job.name(stage),
                    "assigned already", "free for subtask " + range.reader.subtask());
        }
        enumerator.offer(split);
        flink.send(range.runner(), new RequestSplitEvent());
        flink.settle();
        if (!enumerator.has(split)) {
            range.reader.splits().set(split);
        }
    }

    /** The splits that Recoup has set aside for a reader, and Flink still has in its pool. */
    int reserved(int stage) {
        open.removeIf(range -> range.left() == 0 || range.reader.wasReset());
        return open.stream().filter(range -> range.reader.stage() == stage)
                .mapToInt(Range::left).sum();
    }

    private static final class Range {
        private final Attempt reader;
        private final Step step;
        private final int count;
        private final long fromNs;
        private final long lastsNs;
        private int requested;

        Range(Attempt reader, Step step) {
            this.reader = reader;
            this.step = step;
            count = step.index("count");
            fromNs = step.number("from");
            lastsNs = step.number("until") - fromNs;
        }

        /** A running attempt that can ask for the splits, or null. */
        Attempt runner() {
            return reader.rivals().stream().filter(one -> one.is(ExecutionState.RUNNING))
                    .findFirst().orElse(null);
        }

        int left() {
            return count - requested;
        }

        /** The requests come at an even pace, as in Recoup's snapshots. */
        long nextNs() {
            return fromNs + lastsNs / count * requested
                    + (lastsNs % count * requested + count - 1) / count;
        }
    }
}
