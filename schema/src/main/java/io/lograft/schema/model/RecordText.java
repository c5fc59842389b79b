package io.lograft.schema.model;

import java.io.Writer;

/** Collects a record's JSON. A schema with long names could otherwise make a few bytes fill the heap. */
public final class RecordText extends Writer {
    private static final long FREE_CHARS = 1 << 20;
    private static final long CHARS_PER_BYTE = 64;
    private static final long CHARS_MAX = 256 << 20;

    private final StringBuilder text = new StringBuilder();
    private final long limit;

    public RecordText(int recordBytes) {
        limit = Math.min(CHARS_MAX, FREE_CHARS + CHARS_PER_BYTE * recordBytes);
    }

    @Override
    public void write(char[] chars, int offset, int length) {
        if (text.length() + (long) length > limit) {
            throw new RecordMismatch("as JSON it has more than " + limit + " characters");
        }
        text.append(chars, offset, length);
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    @Override
    public void close() {
        // It holds no resources.
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
