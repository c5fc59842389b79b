package io.lograft.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.text.Encoding;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A producer's input, whose encoding is detected at the first read. It never waits for more than a line, so typed and
 * piped lines are sent at once. Used by one thread.
 */
@NullMarked
public final class TextInput extends InputStream {
    private static final int CHUNK_CHARS = 8_192;

    private final InputStream in;
    private final boolean decodes;
    private final Consumer<String> warnings;
    private @Nullable Reader wide;
    private ByteBuffer pending = ByteBuffer.allocate(0);
    private boolean detected;
    private boolean ended;
    private boolean afterCr;

    private TextInput(InputStream in, boolean decodes, Consumer<String> warnings) {
        this.in = in;
        this.decodes = decodes;
        this.warnings = warnings;
    }

    /** The same bytes, with a warning if they begin with a byte order mark or look like UTF-16. */
    public static InputStream exact(InputStream in, Consumer<String> warnings) {
        return new TextInput(in, false, warnings);
    }

    /**
     * Drops a byte order mark and converts the encoding that it names to UTF-8. CRLF and CR become LF, as for Kafka's
     * console producer. Other bytes are unchanged.
     */
    public static InputStream decoded(InputStream in, Consumer<String> warnings) {
        return new TextInput(in, true, warnings);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (!detected) {
            detect();
        }
        int count = 0;
        while (count == 0 && length > 0) {
            count = wide == null ? readBytes(into, offset, length) : transcode(wide, into, offset, length);
            count = decodes && count > 0 ? normalizeLineEnds(into, offset, count) : count;
        }
        return count;
    }

    private void detect() throws IOException {
        detected = true;
        ByteArrayOutputStream start = new ByteArrayOutputStream();
        for (int next = 0; start.size() < Encoding.HEAD_BYTES && next != '\n' && !ended; ) {
            next = in.read();
            ended = next < 0;
            if (!ended) {
                start.write(next);
            }
        }
        byte[] head = start.toByteArray();
        Encoding encoding = Encoding.of(head);
        int skipped = decodes ? encoding.bomBytes() : 0;
        pending = ByteBuffer.wrap(head, skipped, head.length - skipped);
        if (skipped > 0 && encoding.isWide()) {
            wide = new InputStreamReader(
                    new SequenceInputStream(new ByteArrayInputStream(head, skipped, head.length - skipped), in),
                    encoding.charset().newDecoder());
            pending.position(head.length);
        } else if (encoding.isWide()) {
            warnings.accept("WARN: the input looks like " + encoding.charset()
                    + " and is sent byte for byte; if it is text, convert it to UTF-8 first");
        } else if (encoding.bomBytes() > skipped) {
            warnings.accept(
                    "WARN: the input begins with a byte order mark (BOM), which becomes part of the first record;"
                            + " save it without one, or use lograft-console-producer.sh");
        }
    }

    private int readBytes(byte[] into, int offset, int length) throws IOException {
        if (pending.hasRemaining()) {
            return takePending(into, offset, length);
        }
        return ended ? -1 : in.read(into, offset, length);
    }

    private int transcode(Reader reader, byte[] into, int offset, int length) throws IOException {
        if (!pending.hasRemaining()) {
            // A decoder never splits a surrogate pair between two reads of this size.
            CharBuffer chars = CharBuffer.allocate(CHUNK_CHARS);
            try {
                if (reader.read(chars) < 0) {
                    return -1;
                }
            } catch (CharacterCodingException malformed) {
                throw new IOException("the input does not match its byte order mark; convert it to UTF-8", malformed);
            }
            pending = UTF_8.encode(chars.flip());
        }
        return takePending(into, offset, length);
    }

    private int takePending(byte[] into, int offset, int length) {
        int count = Math.min(length, pending.remaining());
        pending.get(into, offset, count);
        return count;
    }

    private int normalizeLineEnds(byte[] bytes, int offset, int count) {
        int end = offset;
        for (int i = offset; i < offset + count; i++) {
            byte next = bytes[i];
            if (next != '\n' || !afterCr) {
                bytes[end++] = next == '\r' ? (byte) '\n' : next;
            }
            afterCr = next == '\r';
        }
        return end - offset;
    }
}
