package io.lograft.cli.output;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;

/**
 * Records on a stream that may go away: once a write has failed (the reader of a pipe left),
 * everything else is dropped. A record is written whole or not at all. Thread-safe.
 */
public final class RecordOutput {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final OutputStream out;

    /** Null for a pipe, socket or terminal, whose reader may leave at any time. */
    private final FileChannel file;

    private IOException failure;
    private boolean dirty;
    private boolean unsynced;
    private boolean closed;

    public RecordOutput(OutputStream out) {
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
        this.file =
                out instanceof FileOutputStream stream && isSeekable(stream.getChannel()) ? stream.getChannel() : null;
    }

    /** On standard output. */
    public static RecordOutput standard() {
        return new RecordOutput(new FileOutputStream(FileDescriptor.out));
    }

    private static boolean isSeekable(FileChannel channel) {
        try {
            return channel.position() >= 0;
        } catch (IOException notAFile) {
            return false;
        }
    }

    public boolean isFile() {
        return file != null;
    }

    /** Writes one record, with whatever ends it. */
    public synchronized void write(ByteArrayOutputStream record) {
        if (closed) {
            return;
        }
        try {
            record.writeTo(out);
            dirty = true;
            unsynced = true;
        } catch (IOException failed) {
            close(failed);
        }
    }

    /** Hands everything to the reader. */
    public synchronized void flush() {
        if (closed || !dirty) {
            return;
        }
        try {
            out.flush();
            dirty = false;
        } catch (IOException failed) {
            close(failed);
        }
    }

    /** Flushes, and syncs a file to its disk. */
    public synchronized void sync() {
        flush();
        try {
            // A device such as /dev/null has no size, and cannot be synced.
            if (file != null && unsynced && !closed && file.size() > 0) {
                file.force(false);
            }
            unsynced = false;
        } catch (IOException failed) {
            close(failed);
        }
    }

    private void close(IOException why) {
        closed = true;
        failure = isFile() ? why : null;
    }

    /** Throws if a file could not be written, such as on a full disk. A reader that has left a pipe is no failure. */
    public synchronized void checkWritten() {
        if (failure != null) {
            throw new UncheckedIOException(new IOException(
                    "the output is incomplete, because it could not be written (" + failure.getMessage()
                            + "); check the free space of its disk, and run the command again",
                    failure));
        }
    }

    /** Hands everything to the reader and takes no more. */
    public synchronized void end() {
        flush();
        closed = true;
    }

    /** Whether something waits for {@link #flush}. */
    public synchronized boolean isDirty() {
        return dirty && !closed;
    }

    /** Whether nobody reads any more. */
    public synchronized boolean isClosed() {
        return closed;
    }
}
