package io.lograft.gateway;

import com.google.protobuf.Message;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.NodeMemory;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A stream between a gateway and a service of its own node. Messages are delivered in a later task, so that neither side is called from
 * within its own call. Owned by the loop on which both sides run.
 */
@NullMarked
final class LocalStream<Q extends Message, P extends Message> {
    /** A side is ready while less is queued, as on a connection. */
    private static final int READY_BYTES = 1 << 20;

    private static final int MESSAGE_OVERHEAD_BYTES = 512;

    /** As on a connection, small requests pass even when their pool is full. */
    private static final int UNRESERVED_BYTES_MAX = 32 << 10;

    private final EventLoop loop;
    private final Requests requests;
    private final Responses responses;
    private final Runnable onEnded;
    private boolean closed;

    LocalStream(
            EventLoop loop,
            NodeMemory memory,
            UnaryOperator<Q> copyRequest,
            UnaryOperator<P> copyResponse,
            Runnable onEnded) {
        this.loop = loop;
        this.requests = new Requests(memory.forwardedRequests().messages(), copyRequest);
        this.responses = new Responses(memory.responses(), copyResponse);
        this.onEnded = onEnded;
    }

    /** Returns the caller's link. */
    Link<Q> start(LinkHandler<P> caller, Function<Link<P>, LinkHandler<Q>> service) {
        responses.receiver = caller;
        requests.receiver = service.apply(responses);
        return requests;
    }

    /** One direction, as its sender sees it. */
    private abstract class Direction<M extends Message> implements Link<M> {
        final MemoryPool.Reservation memory;
        final UnaryOperator<M> copy;
        final ArrayDeque<M> queue = new ArrayDeque<>();

        @Nullable
        LinkHandler<M> receiver;

        boolean reading = true;
        private long queuedBytes;
        private boolean full;
        private boolean planned;
        private @Nullable Closed end;

        Direction(MemoryPool pool, UnaryOperator<M> copy) {
            this.memory = pool.newReservation();
            this.copy = copy;
        }

        abstract Direction<?> opposite();

        /** Returns what is queued for a message. */
        abstract M onSent(M message);

        /** Returns what the receiver gets for a queued message; null if it must wait for memory. */
        abstract @Nullable M onDue(M message);

        /** The receiver wants the next message. */
        void onHandled() {}

        @Override
        public void send(M message) {
            if (!closed) {
                queue.add(onSent(message));
                queuedBytes += bytes(message);
                full |= queuedBytes >= READY_BYTES;
                deliverSoon();
            }
        }

        @Override
        public boolean isReady() {
            return !closed && !full;
        }

        @Override
        public void setReading(boolean read) {
            opposite().reading = read;
            opposite().deliverSoon();
        }

        @Override
        public void close() {
            closeWithError(ErrorCode.NONE, "closed");
        }

        @Override
        public void closeWithError(ErrorCode code, String message) {
            opposite().discard();
            if (!closed) {
                closed = true;
                end = new Closed(code, false, message);
                onEnded.run();
                deliverSoon();
            }
        }

        void deliverSoon() {
            if (!planned) {
                planned = true;
                loop.execute(this::deliver);
            }
        }

        private void deliver() {
            planned = false;
            LinkHandler<M> handler = Objects.requireNonNull(receiver);
            while (reading) {
                onHandled();
                M next = queue.isEmpty() ? null : onDue(queue.element());
                if (next == null) {
                    break;
                }
                queuedBytes -= bytes(queue.remove());
                handler.onMessage(next);
            }
            Closed cause = end;
            if (cause != null) {
                discard();
                handler.onClosed(cause);
            } else if (full && !closed && queuedBytes < READY_BYTES) {
                full = false;
                Objects.requireNonNull(opposite().receiver).onReady();
            }
        }

        /** The receiver is not called again. */
        private void discard() {
            queue.clear();
            end = null;
            memory.release();
        }
    }

    /** A queued request refers to batches that its producer is charged for. Its copy is reserved until the service wants the next one. */
    private final class Requests extends Direction<Q> {
        private boolean reserving;
        private boolean delivered;

        Requests(MemoryPool pool, UnaryOperator<Q> copy) {
            super(pool, copy);
        }

        @Override
        Direction<?> opposite() {
            return responses;
        }

        @Override
        Q onSent(Q message) {
            return message;
        }

        @Override
        @Nullable
        Q onDue(Q message) {
            int size = message.getSerializedSize();
            if (size > UNRESERVED_BYTES_MAX) {
                if (!reserving) {
                    reserving = true;
                    memory.reserve(size, () -> loop.execute(this::deliverSoon));
                }
                if (memory.bytes() == 0) {
                    return null;
                }
                reserving = false;
                delivered = true;
            }
            return copy.apply(message);
        }

        @Override
        void onHandled() {
            if (delivered) {
                delivered = false;
                memory.release();
            }
        }
    }

    /** A response is copied at once, and charged while it is queued. */
    private final class Responses extends Direction<P> {
        Responses(MemoryPool pool, UnaryOperator<P> copy) {
            super(pool, copy);
        }

        @Override
        Direction<?> opposite() {
            return requests;
        }

        @Override
        P onSent(P message) {
            memory.charge(bytes(message));
            return copy.apply(message);
        }

        @Override
        P onDue(P message) {
            memory.release(bytes(message));
            return message;
        }

        @Override
        public void afterSent(Runnable task) {
            task.run();
        }
    }

    private static long bytes(Message message) {
        return (long) message.getSerializedSize() + MESSAGE_OVERHEAD_BYTES;
    }
}
