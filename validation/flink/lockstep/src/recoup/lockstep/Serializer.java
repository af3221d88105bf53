// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.io.IOException;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.util.function.FunctionWithException;

/** A serializer made of two functions. */
record Serializer<T>(FunctionWithException<T, byte[], IOException> writer,
        FunctionWithException<byte[], T, IOException> reader)
        implements SimpleVersionedSerializer<T> {
    @Override
    public int getVersion() {
        return 1;
    }

    @Override
    public byte[] serialize(T value) throws IOException {
        return writer.apply(value);
    }

    @Override
    public T deserialize(int version, byte[] bytes) throws IOException {
        return reader.apply(bytes);
    }
}
