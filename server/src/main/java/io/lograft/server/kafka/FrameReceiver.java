package io.lograft.server.kafka;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.ReceiveMemory;
import io.lograft.broker.memory.StallTimer;
import io.lograft.kafka.wire.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Assembles one connection's frames. A frame's memory is reserved when its length is known, and the socket is read no further than
 * that frame plus a small lookahead, which the connection's own charge covers. Owned by the connection's loop.
 */
final class FrameReceiver {
    private static final int LOOKAHEAD_BYTES = 4 << 10;
    private static final int TLS_RECORD_BYTES = 16 << 10;
    private static final int READ_BYTES_MAX = 256 << 10;

    /** A sender that trickles less than this counts as stalled. */
    private static final int PROGRESS_BYTES = 32 << 10;

    private final ByteBufAllocator allocator;
    private final ReceiveMemory memory;
    private final EventLoop loop;
    private final Runnable onGranted;

    /** With TLS a read may go one record too far, and complete one that had begun. The connection's own charge covers that. */
    private final int slackBytes;

    private ByteBuf received = Unpooled.EMPTY_BUFFER;
    private @Nullable Partial partial;
    private long excessBytes;

    /** The free part of {@link #received}, if the latest read was given that. */
    private @Nullable ByteBuf lent;

    /** The frame whose length has been read. */
    private static final class Partial {
        final int length;
        final MemoryPool.Reservation memory;
        final StallTimer stall;

        Partial(int length, MemoryPool.Reservation memory) {
            this.length = length;
            this.memory = memory;
            this.stall = new StallTimer(memory);
        }

        boolean isGranted() {
            return memory.bytes() > 0;
        }
    }

    FrameReceiver(
            ByteBufAllocator allocator, ReceiveMemory memory, EventLoop loop, boolean encrypted, Runnable onGranted) {
        this.slackBytes = encrypted ? 2 * TLS_RECORD_BYTES : 0;
        this.allocator = allocator;
        this.memory = memory;
        this.loop = loop;
        this.onGranted = onGranted;
    }

    /**
     * The buffer for the next read from the socket, which the caller releases or passes to {@link #add}. The rest of a frame is read
     * into its place. Without room, Netty reads only after the peer has closed.
     */
    ByteBuf nextBuffer() {
        lent = null;
        int bytes = hasSpace() ? Math.min(READ_BYTES_MAX, coveredBytes() - received.readableBytes()) : READ_BYTES_MAX;
        if (slackBytes > 0) {
            return allocator.ioBuffer(Math.max(TLS_RECORD_BYTES, bytes));
        }
        if (!hasSpace() || !holdsMemory()) {
            return allocator.ioBuffer(bytes);
        }
        if (received.writableBytes() < bytes) {
            moveTo(coveredBytes());
        }
        lent = received.retainedSlice(received.writerIndex(), bytes).clear();
        return lent;
    }

    private int coveredBytes() {
        return LOOKAHEAD_BYTES + (partial != null && partial.isGranted() ? partial.length : 0);
    }

    /** Whether the socket may be read. */
    boolean hasSpace() {
        return received.readableBytes() < coveredBytes();
    }

    /** Takes ownership of bytes from the socket. Returns false if there is no memory for them. */
    @SuppressWarnings("ReferenceEquality") // Buffers are equal if their contents are.
    boolean add(ByteBuf bytes) {
        if (bytes == lent) {
            lent = null;
            received.writerIndex(received.writerIndex() + bytes.readableBytes());
            bytes.release();
            return true;
        }
        if (!received.isReadable() && slackBytes == 0 && bytes.capacity() <= LOOKAHEAD_BYTES) {
            received.release();
            received = bytes;
            return true;
        }
        int total = received.readableBytes() + bytes.readableBytes();
        if (received.writableBytes() < bytes.readableBytes()) {
            moveTo(total <= coveredBytes() + slackBytes ? coveredBytes() + slackBytes : 2 * total);
        }
        received.writeBytes(bytes);
        bytes.release();
        return chargeExcess();
    }

    /** When the peer closes, Netty reads all that is left in the socket. */
    private boolean chargeExcess() {
        long excess = Math.max(0, received.readableBytes() - coveredBytes() - slackBytes);
        long more = excess - excessBytes;
        excessBytes = excess;
        if (more < 0) {
            memory.unreserved().release(-more);
        }
        return more <= 0 || memory.unreserved().take(more);
    }

    private void moveTo(int capacity) {
        ByteBuf moved = capacity == 0
                ? Unpooled.EMPTY_BUFFER
                : allocator.ioBuffer(capacity).writeBytes(received);
        received.release();
        received = moved;
    }

    /**
     * Delivers the next frame if it is complete, and returns whether it was.
     *
     * @throws LograftException if the frame's length is out of range
     */
    boolean deliverNext(int frameBytesMax, Consumer<Frame> receiver) {
        if (partial == null && received.isReadable(Integer.BYTES)) {
            partial = begin(received.readInt(), frameBytesMax);
        }
        Partial next = partial;
        if (next == null || !next.isGranted() || !received.isReadable(next.length)) {
            return false;
        }
        partial = null;
        next.stall.reset();
        ByteBuf frame = received.readRetainedSlice(next.length);
        if (!received.isReadable()
                || (received.capacity() > LOOKAHEAD_BYTES + slackBytes
                        && received.readableBytes() <= LOOKAHEAD_BYTES + slackBytes)) {
            moveTo(received.readableBytes());
        }
        var unused = chargeExcess();
        try {
            receiver.accept(new Frame(frame.nioBuffer(), next.memory));
        } finally {
            frame.release();
        }
        return true;
    }

    private Partial begin(int length, int frameBytesMax) {
        if (length > frameBytesMax && frameBytesMax < Frame.BYTES_MAX) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED,
                    "a request announces " + length + " bytes before the login; log in with SASL first");
        }
        if (length < Frame.BYTES_MIN || length > frameBytesMax) {
            throw new LograftException(
                    ErrorCode.REQUEST_TOO_LARGE,
                    "a request announces " + length + " bytes; allowed: " + Frame.BYTES_MIN + ".."
                            + Math.max(frameBytesMax, Frame.BYTES_MAX)
                            + "; send smaller requests, and use Kafka's protocol or gRPC on this port, with TLS only if tls.certificate is set");
        }
        Partial next = new Partial(length, memory.messages().newReservation());
        next.memory.reserve(length, () -> loop.execute(onGranted));
        return next;
    }

    /** Whether a frame has arrived completely and waits for memory. */
    boolean hasWaitingFrame() {
        return partial != null && received.isReadable(partial.length);
    }

    boolean holdsMemory() {
        return partial != null && partial.isGranted();
    }

    /** Samples progress, and returns whether the connection must be closed to free its memory. */
    boolean checkStalled() {
        if (partial == null || !partial.isGranted()) {
            return false;
        }
        partial.stall.check(received.readableBytes() / PROGRESS_BYTES);
        return partial.stall.mustYield();
    }

    void close() {
        received.release();
        received = Unpooled.EMPTY_BUFFER;
        memory.unreserved().release(excessBytes);
        excessBytes = 0;
        if (partial != null) {
            partial.memory.release();
            partial = null;
        }
    }
}
