// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.runtime.jobmaster.event.ExecutionJobVertexInitializedEvent;
import org.apache.flink.runtime.jobmaster.event.ExecutionVertexFinishedEvent;
import org.apache.flink.runtime.jobmaster.event.ExecutionVertexResetEvent;
import org.apache.flink.runtime.jobmaster.event.FileSystemJobEventStore;
import org.apache.flink.runtime.jobmaster.event.JobEvent;
import org.apache.flink.runtime.jobmaster.event.JobEventStore;
import recoup.lockstep.Difference.Topic;

/**
 * Flink's job event store of one JobManager, compared with Recoup's.
 *
 * <p>The length of each event must agree within 10%. The store then writes it with Recoup's length,
 * so that both buffers fill at the same byte, and every write must be the same.
 */
final class EventLog {
    private static final double TOLERANCE = 0.1;

    private final Job job;
    private final Storage storage;
    private final List<byte[]> contents; // of the events of all JobManagers
    private final Store store;
    private final List<Long> lengths = new ArrayList<>(); // Recoup's, in advance; 0: it has none
    private final List<String> flinkEvents = new ArrayList<>();
    private final List<String> recoupEvents = new ArrayList<>();
    private final List<String> recoupWrites = new ArrayList<>();
    private final Map<JobEvent, Integer> positions = new IdentityHashMap<>();
    private final Set<Long> awaitingSnapshots = new HashSet<>();
    private Writer writer;
    private Difference wrongLength; // the store would catch it
    private int eventsCompared;
    private int writesCompared;
    private boolean isWriting;
    private boolean hasStopped;
    private int firstStage = -1; // whose start the JobManager has read
    private long openedNs;
    private long flushedNs;

    EventLog(Storage storage, List<byte[]> contents, Script script, Job job) throws IOException {
        this.job = job;
        this.storage = storage;
        this.contents = contents;
        Map<Long, Integer> numbered = new HashMap<>();
        script.untilCrash().forEach(step -> noteLength(step, numbered));
        store = new Store(job.config());
        @SuppressWarnings("unchecked")
        var serializers = (Map<Integer, SimpleVersionedSerializer<JobEvent>>)
                Reflection.get(store, "jobEventSerializers");
        serializers.replaceAll((type, flink) -> new Serializer<>(
                event -> resize(event, flink.serialize(event)),
                bytes -> flink.deserialize(flink.getVersion(), content(bytes))));
    }

    private void noteLength(Step step, Map<Long, Integer> numbered) {
        if (step.kind().equals("event")) {
            numbered.put(step.number("number"), lengths.size());
            lengths.add(step.flag("snapshots") ? 0 : step.number("bytes"));
        } else if (step.kind().equals("event-length")) {
            lengths.set(numbered.get(step.number("number")), step.number("bytes"));
        }
    }

    JobEventStore store() {
        return store;
    }

    /** Replaces an event's bytes by a reference to them, of Recoup's length. */
    private byte[] resize(JobEvent event, byte[] bytes) {
        int position = positions.remove(event);
        long length = position < lengths.size() ? lengths.get(position) : 0;
        // The replay itself has divided the inputs of such a stage, and so shaped its event.
        boolean isFlinks = !(event instanceof ExecutionJobVertexInitializedEvent stage
                && job.isGiven(stage.getJobVertexId()));
        if (isFlinks && length > 0 && Math.abs(length - bytes.length) > TOLERANCE * bytes.length
                && wrongLength == null) {
            wrongLength = new Difference(Topic.LOG,
                    "event " + (position + 1) + " (" + flinkEvents.get(position) + ")",
                    bytes.length + " bytes", length);
        }
        contents.add(bytes);
        return ByteBuffer.allocate(length > 0 ? (int) length : bytes.length)
                .putInt(contents.size()).array();
    }

    private byte[] content(byte[] reference) throws IOException {
        int number = reference.length < Integer.BYTES ? 0 : ByteBuffer.wrap(reference).getInt();
        if (number < 1 || number > contents.size()) {
            throw new IOException("the record is damaged");
        }
        return contents.get(number - 1);
    }

    /** Whether the log that was read has the start of a stage without those of its producers. */
    boolean lacksProducers() {
        return firstStage >= 0 && !job.inputs(firstStage).isEmpty();
    }

    /** The flush timer starts when the store has listed its folder. */
    void opened(long listedNs, long nowNs) {
        openedNs = listedNs;
        flushedNs = Math.max(listedNs, nowNs - 1);
    }

    /** Runs the flush timer, if it has been due since its last turn. */
    void flushUntil(long timeNs) {
        if (writer != null && timeNs > flushedNs) {
            long dueNs = timeNs - (timeNs - openedNs) % writer.intervalNs;
            if (dueNs > flushedNs) {
                flushedNs = dueNs;
                flush();
            }
        }
    }

    void flush() {
        if (writer != null) {
            writer.flush.run();
        }
    }

    /**
     * Writes the queued events, whose snapshots must be complete. After a failed recovery, Recoup
     * logs the initialized stages only at the restart, so Flink's events wait for that too.
     */
    void write(boolean isStartingOver) {
        if (writer != null) {
            if (!isStartingOver) {
                store.submitInitialized();
            }
            writer.drain();
        }
    }

    /** Notes what Recoup's store does. */
    void expect(Step step) {
        switch (step.kind()) {
            case "event" -> {
                recoupEvents.add(describe(step.text("kind"), step.index("snapshots")));
                if (step.flag("snapshots")) {
                    awaitingSnapshots.add(step.number("number"));
                }
            }
            case "event-length" -> awaitingSnapshots.remove(step.number("number"));
            case "write" -> {
                recoupWrites.add(Storage.describe(step.text("operation"), step.text("file"),
                        step.number("bytes")));
                isWriting = true;
            }
            case "written" -> isWriting = false;
            case "log-stopped" -> hasStopped = true;
            default -> throw new IllegalArgumentException("unknown step: " + step.kind());
        }
    }

    private static String describe(String kind, int snapshots) {
        return snapshots == 0 ? kind : kind + " with " + snapshots + " snapshots";
    }

    void compareEvents() {
        eventsCompared = compare("event", flinkEvents, recoupEvents, eventsCompared, hasStopped);
        if (wrongLength != null) {
            throw wrongLength;
        }
    }

    /** Flink's writes take no time here, so Recoup's may lag as long as they have a reason. */
    void compareWrites(boolean isPaused) {
        boolean mayLag = isWriting || isPaused || !awaitingSnapshots.isEmpty() && !hasStopped;
        writesCompared =
                compare("write", storage.operations(), recoupWrites, writesCompared, mayLag);
    }

    private static int compare(String what, List<String> flink, List<String> recoup, int from,
            boolean mayLag) {
        int end = mayLag ? recoup.size() : Math.max(flink.size(), recoup.size());
        for (int i = from; i < end; i++) {
            Difference.require(Topic.LOG, what + " " + (i + 1),
                    i < flink.size() ? flink.get(i) : "none",
                    i < recoup.size() ? recoup.get(i) : "none");
        }
        return end;
    }

    private static String describe(JobEvent event) {
        if (event instanceof ExecutionVertexFinishedEvent finished) {
            return describe("finished", finished.getOperatorCoordinatorSnapshotFutures().size()
                    + (finished.hasOperatorCoordinatorAndShuffleMasterSnapshots() ? 1 : 0));
        }
        return event instanceof ExecutionVertexResetEvent ? "reset" : "initialized";
    }

    private final class Store extends FileSystemJobEventStore {
        private final Map<Integer, JobEvent> initialized = new TreeMap<>();

        Store(Configuration config) throws IOException {
            super(storage.folder(), config);
        }

        @Override
        protected ScheduledExecutorService createJobEventWriterExecutor() {
            writer = new Writer();
            return writer;
        }

        @Override
        public JobEvent readEvent() throws Exception {
            JobEvent event = super.readEvent();
            if (firstStage < 0 && event instanceof ExecutionJobVertexInitializedEvent stage) {
                firstStage = job.indexOf(stage.getJobVertexId());
            }
            return event;
        }

        @Override
        public void writeEvent(JobEvent event, boolean closesFile) {
            if (event instanceof ExecutionJobVertexInitializedEvent stage) {
                initialized.put(job.indexOf(stage.getJobVertexId()), event);
            } else {
                submitInitialized();
                submit(event, closesFile);
            }
        }

        @Override
        public void stop(boolean deletesLog) {
            initialized.clear();
            super.stop(deletesLog);
        }

        /** Stages that Flink initializes in one call are logged in the scenario's order. */
        void submitInitialized() {
            initialized.values().forEach(event -> submit(event, false));
            initialized.clear();
        }

        private void submit(JobEvent event, boolean closesFile) {
            positions.put(event, flinkEvents.size());
            flinkEvents.add(describe(event));
            super.writeEvent(event, closesFile);
        }
    }

    /** The store's thread. */
    private static final class Writer extends TaskQueue {
        private Runnable flush;
        private long intervalNs;

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long interval,
                TimeUnit unit) {
            flush = task;
            intervalNs = unit.toMillis(interval); // see VirtualClock
            return null;
        }

        @Override
        public boolean awaitTermination(long time, TimeUnit unit) {
            drain();
            return true;
        }
    }
}
