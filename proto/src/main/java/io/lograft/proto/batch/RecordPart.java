package io.lograft.proto.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The first bytes of a record's key or value, and of one of its headers, as a {@link RecordScanner} finds them. Not thread-safe. */
@NullMarked
public final class RecordPart {
    static final int HEADER_BYTES_MAX = 128;

    final Bytes data;
    final Bytes header = new Bytes(HEADER_BYTES_MAX);
    final ByteBuffer headerName;

    public RecordPart(int bytesMax, String headerName) {
        this.data = new Bytes(bytesMax);
        this.headerName = ByteBuffer.wrap(headerName.getBytes(StandardCharsets.UTF_8));
    }

    /** The whole length; -1 if it is null. */
    public int length() {
        return data.length;
    }

    /** Valid until the next record. Empty if it is null. */
    public ByteBuffer bytes() {
        return data.view;
    }

    /** The last header of the name, if that has a value. Valid until the next record. */
    public @Nullable ByteBuffer header() {
        return header.length < 0 ? null : header.view;
    }

    static final class Bytes {
        private final int max;
        ByteBuffer view = ByteBuffer.allocate(0);
        int length = -1;

        Bytes(int max) {
            this.max = max;
        }

        /** Makes room for the start of a field of this length, and returns how many bytes are kept. */
        int reset(int fieldLength) {
            length = fieldLength;
            int kept = Math.min(max, Math.max(0, fieldLength));
            if (view.capacity() < kept) {
                view = ByteBuffer.allocate((int) Math.min(max, Math.max(kept, 2L * view.capacity())));
            }
            view.clear().limit(kept);
            return kept;
        }
    }
}
