package io.lograft.proto.batch;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;

/** Decompresses the records of one batch piece by piece, so that memory does not depend on the compression ratio. */
@NullMarked
interface Blocks extends AutoCloseable {
    int STREAM_BLOCK_BYTES = 64 << 10;

    /** Appends the next piece, which may be empty. Returns false, with nothing appended, after the last one. */
    boolean next(BoundedBytes into) throws IOException;

    @Override
    default void close() throws IOException {}

    /** Appends all remaining pieces. */
    default void drainTo(BoundedBytes into) throws IOException {
        boolean more = true;
        while (more) {
            more = next(into);
        }
    }

    static Blocks of(InputStream stream) {
        return new Blocks() {
            @Override
            public boolean next(BoundedBytes into) throws IOException {
                into.ensureRoom(STREAM_BLOCK_BYTES);
                int read = stream.read(into.array(), into.size(), into.room());
                into.wrote(Math.max(0, read));
                return read >= 0;
            }

            @Override
            public void close() throws IOException {
                stream.close();
            }
        };
    }
}
