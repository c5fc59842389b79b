package io.lograft.server.grpc;

import com.google.protobuf.MessageLite;
import io.lograft.broker.memory.InFlightBudget;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.ReceiveMemory;
import io.lograft.broker.memory.StallTimer;
import io.lograft.client.grpc.GrpcLimits;
import io.netty.buffer.ByteBuf;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Admits the requests of one stream. A stream starts with a small HTTP/2 window. A message that does not fit is received only
 * after its size is reserved; until then flow control holds the sender back, and its other streams keep working. Owned by the
 * connection's loop.
 *
 * <p>A compressed message reserves the most that it can inflate to, until it is parsed.
 *
 * <p>{@code IDLE → WAITING} when the handler wants a message and its length is known; {@code WAITING → RECEIVING} when it is
 * reserved; {@code RECEIVING → DELIVERED} when the handler gets it; {@code DELIVERED → IDLE} when the handler asks for the next
 * one; any {@code → CLOSED}.
 */
@NullMarked
final class RequestFlow {
    static final int INITIAL_WINDOW_BYTES = 64 << 10;

    /** Netty refills a window when half of it is used, so a message of this size always fits. */
    private static final int UNRESERVED_MESSAGE_BYTES = INITIAL_WINDOW_BYTES / 2;

    /** Paid for with the call's state, so that small requests pass even when the pool is full. */
    private static final int FREE_BYTES = 1 << 10;

    /** A stream that has sent this much gets a window to send ahead in, if there is memory for one. */
    private static final int BUSY_BYTES = 1 << 20;

    /** A sender that trickles less than this counts as stalled. */
    private static final int PROGRESS_BYTES = 32 << 10;

    /** The highest ratio that the deflate format can reach. */
    private static final int INFLATION_MAX = 1_032;

    private enum State {
        IDLE,
        WAITING,
        RECEIVING,
        DELIVERED,
        CLOSED
    }

    private final TransportStream stream;
    private final ReceiveMemory memory;
    private final long messageBytesMax;
    private final LongConsumer readMessage;
    private final MessageLengths lengths = new MessageLengths();
    private final MemoryPool.Reservation reserved;
    private final StallTimer stall;
    private State state = State.IDLE;
    private long demand;
    private long messageBytes;
    private long receivedBytes;
    private long handledBytes;
    private long unreservedBytes;
    private int windowBytes;
    private boolean compressed;
    private boolean admitting;

    /** {@code readMessage} lets gRPC read one message, whose length it gets. */
    RequestFlow(TransportStream stream, ReceiveMemory memory, int messageBytesMax, LongConsumer readMessage) {
        this.stream = stream;
        this.memory = memory;
        this.messageBytesMax = (long) messageBytesMax + MessageLengths.PREFIX_BYTES;
        this.readMessage = readMessage;
        this.reserved = memory.messages().newReservation();
        this.stall = new StallTimer(reserved);
    }

    /** Before gRPC takes a DATA frame. */
    void beforeData(ByteBuf frame) {
        receivedBytes += frame.readableBytes();
        lengths.scan(frame);
    }

    /** After gRPC took a DATA frame. Returns false if the node has no memory to let the stream wait. */
    boolean afterData() {
        admit();
        return chargeUnreserved();
    }

    /** The handler is done with its last message, and wants this many more. */
    void request(int count) {
        demand += count;
        onHandled();
        admit();
    }

    void onDelivered(Object message) {
        if (state != State.RECEIVING) {
            return;
        }
        state = State.DELIVERED;
        if (compressed && message instanceof MessageLite parsed) {
            reserved.release(Math.max(0, reserved.bytes() - Math.max(messageBytes, parsed.getSerializedSize())));
        }
    }

    void onHandled() {
        if (state != State.DELIVERED) {
            return;
        }
        state = State.IDLE;
        handledBytes += messageBytes;
        stall.reset();
        if (reserved.bytes() > 0) {
            reserved.release();
        }
        chargeUnreserved();
    }

    private void admit() {
        if (admitting) {
            return;
        }
        admitting = true;
        while ((state == State.IDLE || state == State.DELIVERED) && demand > 0 && lengths.hasNext()) {
            onHandled();
            demand--;
            compressed = lengths.isNextCompressed();
            messageBytes = lengths.next();
            long neededBytes = compressed ? Math.min(messageBytesMax, INFLATION_MAX * messageBytes) : messageBytes;
            state = State.WAITING;
            // gRPC refuses an oversized message by its length alone.
            if (neededBytes <= UNRESERVED_MESSAGE_BYTES
                    || messageBytes > messageBytesMax
                    || reserved.reserve(neededBytes, () -> stream.loop().execute(this::onReserved))) {
                receive();
            }
        }
        admitting = false;
    }

    private void onReserved() {
        if (state == State.WAITING) {
            receive();
            admit();
            chargeUnreserved();
        }
    }

    private void receive() {
        state = State.RECEIVING;
        stall.reset();
        if (windowBytes == 0 && handledBytes >= BUSY_BYTES) {
            widenWindow();
        }
        if (messageBytes > UNRESERVED_MESSAGE_BYTES && reservedWireBytes() > windowBytes) {
            stream.allowOnce((int) reservedWireBytes());
        }
        readMessage.accept(messageBytes - MessageLengths.PREFIX_BYTES);
    }

    private long reservedWireBytes() {
        return Math.min(messageBytes, reserved.bytes());
    }

    /** A window cannot be taken back, so each one takes only a part of what is left. */
    private void widenWindow() {
        InFlightBudget windows = memory.windows();
        int bytes = (int)
                Math.min(GrpcLimits.FLOW_CONTROL_WINDOW_BYTES, (windows.bytesMax() - windows.bytesInFlight()) / 4);
        if (bytes >= INITIAL_WINDOW_BYTES && windows.tryTake(bytes)) {
            windowBytes = bytes;
            stream.widenWindow(bytes);
        }
    }

    private boolean chargeUnreserved() {
        long bytes = state == State.CLOSED
                ? 0
                : Math.max(0, receivedBytes - handledBytes - reservedWireBytes() - windowBytes - FREE_BYTES);
        long more = bytes - unreservedBytes;
        unreservedBytes = bytes;
        if (more < 0) {
            memory.unreserved().release(-more);
        }
        return more <= 0 || memory.unreserved().take(more);
    }

    boolean holdsMemory() {
        return state == State.WAITING || reserved.bytes() > 0 || unreservedBytes > 0;
    }

    /**
     * Samples progress, and returns whether the stream must be ended to free its memory.
     *
     * @param responsesUnread the client does not read; only then is a handler that takes no more messages the client's doing
     */
    boolean checkStalled(boolean responsesUnread) {
        if (!holdsMemory()) {
            return false;
        }
        if (state != State.RECEIVING && !(state == State.DELIVERED && responsesUnread)) {
            stall.reset();
            return false;
        }
        stall.check(receivedBytes / PROGRESS_BYTES);
        InFlightBudget unreserved = memory.unreserved();
        return stall.mustYield()
                || (stall.isStalled() && unreservedBytes > 0 && unreserved.bytesInFlight() > unreserved.bytesMax() / 2);
    }

    void close() {
        state = State.CLOSED;
        reserved.release();
        memory.windows().release(windowBytes);
        windowBytes = 0;
        chargeUnreserved();
    }
}
