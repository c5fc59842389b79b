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
    private long syncedSize;
    private long unsyncedBytes;
    private boolean closed;

    public RecordOutput(OutputStream out) {
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
        FileChannel channel = out instanceof FileOutputStream stream ? stream.getChannel() : null;
        this.syncedSize = channel == null ? -1 : sizeOf(channel);
        this.file = syncedSize < 0 ? null : channel;
    }

    /** On standard output. */
    public static RecordOutput standard() {
        return new RecordOutput(new FileOutputStream(FileDescriptor.out));
    }

    /** -1 if it is a pipe, socket or terminal, which have no position. */
    private static long sizeOf(FileChannel channel) {
        try {
            return Math.max(channel.position(), channel.size());
        } catch (IOException notAFile) {
            return -1;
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
        unsyncedBytes += record.size();
        try {
            record.writeTo(out);
            dirty = true;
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

    /**
     * Flushes, and syncs a file to its disk. If the file could not be written, it goes back to the last sync, so that a later
     * run can append the same records to it.
     */
    public synchronized void sync() {
        flush();
        if (file == null || unsyncedBytes == 0) {
            return;
        }
        try {
            long size = file.size();
            // A device such as /dev/null has no size. A file that has grown by more has another writer.
            if (failure == null && size > 0) {
                file.force(false);
            } else if (size > syncedSize && size - syncedSize <= unsyncedBytes) {
                file.truncate(syncedSize);
            }
            syncedSize = size;
            unsyncedBytes = 0;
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
