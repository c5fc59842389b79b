package io.lograft.server.console;

import io.lograft.base.CallAcceptor;
import io.lograft.base.CallHandler;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.base.StreamAcceptor;
import io.lograft.base.StreamType;
import io.lograft.base.Timer;
import io.lograft.gateway.RecordsMessage;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** The services of the client port, called within the process. Filled before its first use. */
final class LocalPort implements NetServer {
    private final Map<String, StreamAcceptor<?, ?>> streams = new HashMap<>();
    private final Map<String, CallAcceptor<?, ?>> calls = new HashMap<>();

    @Override
    public <Q, P> void serve(StreamType<Q, P> type, StreamAcceptor<Q, P> acceptor) {
        streams.put(type.name(), acceptor);
    }

    @Override
    public <Q, P> void serve(CallType<Q, P> type, CallAcceptor<Q, P> acceptor) {
        calls.put(type.name(), acceptor);
    }

    /** As {@code Net.call}. {@code gone} says whether the caller has stopped waiting. */
    <Q, P> void call(
            Peer caller,
            BooleanSupplier gone,
            CallType<Q, P> type,
            Q request,
            long timeoutMs,
            EventLoop loop,
            CallHandler<P> handler) {
        @SuppressWarnings("unchecked") // The name decides both type arguments.
        CallAcceptor<Q, P> acceptor = (CallAcceptor<Q, P>) Objects.requireNonNull(calls.get(type.name()), type.name());
        LocalCall<P> call = new LocalCall<>(handler, gone, loop, timeoutMs);
        loop.execute(() -> acceptor.accept(request, caller, loop, call));
    }

    /** As {@code Net.open}. The caller must take whatever the service sends. On the loop. */
    <Q, P> Link<Q> open(Peer caller, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
        @SuppressWarnings("unchecked") // The name decides both type arguments.
        StreamAcceptor<Q, P> acceptor =
                (StreamAcceptor<Q, P>) Objects.requireNonNull(streams.get(type.name()), type.name());
        AtomicBoolean closed = new AtomicBoolean();
        // Responses are delivered at once, so that none can queue up.
        LinkHandler<Q> service = acceptor.accept(new LocalLink<>(handler, Runnable::run, loop, closed), caller, loop);
        return new LocalLink<>(service, loop, loop, closed);
    }

    private static final class LocalCall<P> implements CallReply<P> {
        private final CallHandler<P> handler;
        private final EventLoop loop;
        private final AtomicBoolean answered = new AtomicBoolean();
        private final BooleanSupplier gone;
        private final Timer timeout;

        LocalCall(CallHandler<P> handler, BooleanSupplier gone, EventLoop loop, long timeoutMs) {
            this.gone = gone;
            this.handler = handler;
            this.loop = loop;
            this.timeout = loop.schedule(timeoutMs, () -> {
                if (!answered.getAndSet(true)) {
                    handler.onFailure(new Closed(
                            ErrorCode.TIMED_OUT,
                            false,
                            "no response within " + timeoutMs + " ms; check whether the request took effect"));
                }
            });
        }

        @Override
        public void reply(P reply) {
            answer(() -> handler.onReply(reply));
        }

        @Override
        public void fail(ErrorCode code, String message) {
            answer(() -> handler.onFailure(new Closed(code, false, message)));
        }

        @Override
        public boolean isCancelled() {
            return answered.get() || gone.getAsBoolean();
        }

        private void answer(Runnable delivery) {
            if (!answered.getAndSet(true)) {
                loop.execute(() -> {
                    timeout.cancel();
                    delivery.run();
                });
            }
        }
    }

    /** One direction; both share {@code closed}. */
    private record LocalLink<M>(LinkHandler<M> peer, Executor delivery, EventLoop loop, AtomicBoolean closed)
            implements Link<M> {
        @Override
        public void send(M message) {
            delivery.execute(() -> {
                if (!closed.get()) {
                    peer.onMessage(RecordsMessage.asReceived(message));
                }
            });
        }

        @Override
        public boolean isReady() {
            return !closed.get();
        }

        /** Callers send a single request, so there is nothing to hold back. */
        @Override
        public void setReading(boolean reading) {}

        @Override
        public void close() {
            closeWithError(ErrorCode.NONE, "closed");
        }

        @Override
        public void closeWithError(ErrorCode code, String message) {
            if (!closed.getAndSet(true)) {
                loop.execute(() -> peer.onClosed(new Closed(code, false, message)));
            }
        }
    }
}
