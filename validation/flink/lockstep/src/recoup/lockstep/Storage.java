// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.fs.FSDataOutputStream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.fs.local.LocalFileSystem;
import org.apache.flink.runtime.state.memory.ByteStreamStateHandle;

/**
 * The folder of the event log, in memory. Flink's writes complete at once and are listed. How many
 * of their bytes a crash leaves is a result of the simulated storage.
 */
final class Storage extends LocalFileSystem {
    private final Map<String, ByteArrayOutputStream> written = new HashMap<>(); // by master/name
    private final Map<String, byte[]> visible = new HashMap<>();
    private final Map<String, byte[]> announced = new HashMap<>();
    private final List<String> operations = new ArrayList<>();
    private final List<Boolean> failures = new ArrayList<>();
    private int master;

    Path folder() {
        return new Path("job-events") {
            private static final long serialVersionUID = 1;

            @Override
            public FileSystem getFileSystem() {
                return Storage.this;
            }
        };
    }

    /** The next JobManager finds the first bytes of a file. */
    void announce(Step file) {
        ByteArrayOutputStream bytes = written.get(file.text("master") + "/" + file.text("name"));
        // Each JobManager's own writes were compared, so only a deposed one can have added more.
        if (bytes == null || bytes.size() < file.number("bytes")) {
            throw new Unsupported("deposed-writer");
        }
        announced.put(file.text("name"), Arrays.copyOf(bytes.toByteArray(), file.index("bytes")));
    }

    void startMaster(int number, Script script) {
        master = number;
        visible.clear();
        visible.putAll(announced);
        announced.clear();
        operations.clear();
        failures.clear();
        script.untilCrash().filter(step -> step.kind().equals("written"))
                .forEach(step -> failures.add(step.flag("failed")));
    }

    /** What the present JobManager has asked for, in the words of {@link #describe}. */
    List<String> operations() {
        return operations;
    }

    static String describe(String operation, String file, long bytes) {
        return operation + (bytes > 0 ? " " + bytes + " bytes to " : " ") + file;
    }

    private void perform(String operation, String file, int bytes) throws IOException {
        int index = operations.size();
        operations.add(describe(operation, file, bytes));
        if (index < failures.size() && failures.get(index)) {
            throw new IOException("the simulated storage fails this operation");
        }
    }

    @Override
    public boolean exists(Path path) {
        return true;
    }

    @Override
    public FileStatus[] listStatus(Path path) {
        return visible.keySet().stream()
                .map(name -> Reflection.stub(FileStatus.class,
                        Map.of("getPath", arguments -> new Path(path, name))))
                .toArray(FileStatus[]::new);
    }

    @Override
    public boolean delete(Path path, boolean isRecursive) {
        visible.clear();
        return true;
    }

    @Override
    public FSDataInputStream open(Path path) throws IOException {
        return new ByteStreamStateHandle(path.getName(), visible.get(path.getName()))
                .openInputStream();
    }

    @Override
    public FSDataOutputStream create(Path path, WriteMode mode) throws IOException {
        perform("create", path.getName(), 0);
        Output output = new Output(path.getName());
        written.put(master + "/" + path.getName(), output.bytes);
        return output;
    }

    private final class Output extends FSDataOutputStream {
        private final String name;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Output(String name) {
            this.name = name;
        }

        @Override
        public long getPos() {
            return bytes.size();
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] data, int offset, int length) throws IOException {
            perform("append", name, length);
            bytes.write(data, offset, length);
        }

        @Override
        public void flush() throws IOException {
            perform("flush", name, 0);
        }

        @Override
        public void sync() throws IOException {
            perform("sync", name, 0);
        }

        @Override
        public void close() throws IOException {
            perform("close", name, 0);
        }
    }
}
