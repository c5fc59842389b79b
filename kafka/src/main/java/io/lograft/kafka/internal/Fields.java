package io.lograft.kafka.internal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/** A key or value of an internal topic: its version, then fields in the encoding of Kafka's versions without tagged fields. */
final class Fields {
    private final ByteBufferOutputStream bytes = new ByteBufferOutputStream(64);

    Fields(int version) {
        add(Type.INT16, (short) version);
    }

    Fields add(Type type, @Nullable Object value) {
        bytes.ensureRemaining(type.sizeOf(value));
        type.write(bytes.buffer(), value);
        return this;
    }

    Fields addBytes(byte[] value) {
        return add(Type.BYTES, ByteBuffer.wrap(value));
    }

    int size() {
        return bytes.position();
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes.buffer().array(), size());
    }
}
