package io.lograft.server.grpc;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import org.jspecify.annotations.NullMarked;

/** Finds the length prefixes of gRPC messages in the DATA frames of one stream. Owned by the connection's loop. */
@NullMarked
final class MessageLengths {
    /** A compression flag and a 32-bit length. */
    static final int PREFIX_BYTES = 5;

    private record Prefix(long bytes, boolean compressed) {}

    private final ArrayDeque<Prefix> found = new ArrayDeque<>(2);
    private int prefixRead;
    private int length;
    private boolean compressed;
    private long bodyLeft;

    /** Reads the next frame without consuming it. */
    void scan(ByteBuf frame) {
        int at = frame.readerIndex();
        while (at < frame.writerIndex()) {
            if (bodyLeft > 0) {
                int skipped = (int) Math.min(bodyLeft, frame.writerIndex() - at);
                bodyLeft -= skipped;
                at += skipped;
                continue;
            }
            if (prefixRead == 0) {
                compressed = frame.getByte(at) != 0;
            }
            // The fifth byte shifts the flag out.
            length = (length << 8) | frame.getUnsignedByte(at++);
            if (++prefixRead == PREFIX_BYTES) {
                prefixRead = 0;
                bodyLeft = Integer.toUnsignedLong(length);
                found.add(new Prefix(PREFIX_BYTES + bodyLeft, compressed));
            }
        }
    }

    boolean hasNext() {
        return !found.isEmpty();
    }

    boolean isNextCompressed() {
        return found.element().compressed();
    }

    /** The size of the next message, including its prefix. */
    long next() {
        return found.remove().bytes();
    }
}
