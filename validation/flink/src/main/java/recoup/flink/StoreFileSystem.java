// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.fs.FSDataOutputStream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.FileSystemFactory;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.fs.local.LocalFileSystem;

/**
 * store:///x is file:///x that behaves as another store. System properties say how:
 * recoup.store.request-ms is the time of each request, recoup.store.read-ms that of opening an
 * event file, recoup.store.shown-at is when the bytes of an event file are there for others
 * (write, flush or close), recoup.store.fail=OPERATION:N lets the Nth append, flush, create or
 * close of event files fail. These operations wait while the file recoup.store.stall exists.
 */
public final class StoreFileSystem extends LocalFileSystem {
    private static final long REQUEST_MILLIS = Long.getLong("recoup.store.request-ms", 0);
    private static final long READ_MILLIS = Long.getLong("recoup.store.read-ms", 0);
    private static final String SHOWN_AT = System.getProperty("recoup.store.shown-at", "write");
    private static final String[] FAIL =
            System.getProperty("recoup.store.fail", "none:0").split(":");
    private static final File STALL = new File(System.getProperty("recoup.store.stall", ""));
    private static final long STALL_POLL_MILLIS = 20;
    private static final int FAILS_AT = Integer.parseInt(FAIL[1]);
    private static final AtomicInteger UNTIL_FAILURE = new AtomicInteger(FAILS_AT);
    private static final AtomicInteger MASTERS_LOST = new AtomicInteger();

    /** Makes the file system known to Flink. */
    public static final class Factory implements FileSystemFactory {
        @Override
        public String getScheme() {
            return "store";
        }

        @Override
        public FileSystem create(URI uri) {
            return new StoreFileSystem();
        }
    }

    /** From now on nothing that the present master still writes to its event files arrives. */
    static void cutOffMaster() {
        MASTERS_LOST.incrementAndGet();
    }

    /** The operations of a job that ran before the one of the experiment do not count. */
    static void countAnew() {
        UNTIL_FAILURE.set(FAILS_AT);
    }

    private static boolean isEventFile(Path path) {
        return path.getPath().contains("/job-events");
    }

    private static void request(long millis) throws IOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static void injectFaults(String operation) throws IOException {
        while (STALL.exists()) {
            request(STALL_POLL_MILLIS);
        }
        if (FAIL[0].equals(operation) && UNTIL_FAILURE.decrementAndGet() == 0) {
            throw new IOException("this " + operation + " fails on purpose");
        }
    }

    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        request(REQUEST_MILLIS);
        return super.getFileStatus(path);
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        request(REQUEST_MILLIS);
        return super.listStatus(path);
    }

    @Override
    public FSDataInputStream open(Path path) throws IOException {
        request(REQUEST_MILLIS + (isEventFile(path) ? READ_MILLIS : 0));
        return super.open(path);
    }

    @Override
    public FSDataOutputStream create(Path path, WriteMode mode) throws IOException {
        request(REQUEST_MILLIS);
        if (!isEventFile(path)) {
            return super.create(path, mode);
        }
        injectFaults("create");
        return new EventFile(path, SHOWN_AT.equals("close") ? null : super.create(path, mode));
    }

    @Override
    public boolean isDistributedFS() {
        return true; // Flink wants high-availability storage to be that.
    }

    /** An event file, whose bytes are held back until others may see them. */
    private static final class EventFile extends FSDataOutputStream {
        private final Path path;
        private final int mastersLost = MASTERS_LOST.get();
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();
        private OutputStream file;
        private long size;

        EventFile(Path path, OutputStream file) {
            this.path = path;
            this.file = file;
        }

        private boolean isCutOff() {
            return mastersLost != MASTERS_LOST.get();
        }

        private void show() throws IOException {
            if (!isCutOff()) {
                held.writeTo(file);
                file.flush();
                held.reset();
            }
        }

        @Override
        public long getPos() {
            return size;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            injectFaults("append");
            held.write(bytes, from, length);
            size += length;
            if (SHOWN_AT.equals("write")) {
                show();
            }
        }

        @Override
        public void flush() throws IOException {
            injectFaults("flush");
            if (file != null) {
                show();
            }
        }

        @Override
        public void sync() throws IOException {
            flush();
        }

        @Override
        public void close() throws IOException {
            injectFaults("close");
            if (file == null && !isCutOff()) {
                file = LocalFileSystem.getSharedInstance().create(
                        new Path("file", null, path.getPath()), WriteMode.NO_OVERWRITE);
            }
            if (file != null) {
                show();
                file.close();
            }
        }
    }
}
