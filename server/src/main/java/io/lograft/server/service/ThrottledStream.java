package io.lograft.server.service;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.QuotaPause;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.Throttler;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A client's stream that is not ready while its caller is paused by a quota. Owned by its loop. */
@NullMarked
final class ThrottledStream<P> implements Link<P>, Throttler {
    private final Link<P> link;
    private final QuotaPause pause;
    private final boolean pausesReading;
    private Runnable onReady = () -> {};
    private Runnable afterLongestPause = () -> {};
    private Consumer<P> onSent = message -> {};
    private boolean reading = true;
    private boolean longest;

    /** {@code pausesReading} is false for a subscriber or a worker, whose acknowledgements must not wait. */
    ThrottledStream(Link<P> link, EventLoop loop, boolean pausesReading) {
        this.link = link;
        this.pause = new QuotaPause(loop, this::resume);
        this.pausesReading = pausesReading;
    }

    /** Returns the handler to register. {@code handler} is told when a pause ends. */
    <Q> LinkHandler<Q> serve(LinkHandler<Q> handler) {
        onReady = handler::onReady;
        return new ForwardingHandler<>(handler) {
            @Override
            public void onClosed(Closed cause) {
                pause.cancel();
                super.onClosed(cause);
            }
        };
    }

    void onSent(Consumer<P> listener) {
        onSent = listener;
    }

    /** The stream sends records without further requests, so it must not resume while its fetch quota is still exceeded. */
    void fetchesFor(Caller caller, Quotas quotas) {
        afterLongestPause = () -> quotas.onFetched(caller, 0);
    }

    @Override
    public void pause(long delayMs) {
        longest |= delayMs >= DELAY_MAX_MS;
        pause.pause(delayMs);
        setReading(reading);
    }

    private void resume() {
        if (longest) {
            longest = false;
            afterLongestPause.run();
        }
        setReading(reading);
        if (isReady()) {
            onReady.run();
        }
    }

    @Override
    public void send(P message) {
        link.send(message);
        onSent.accept(message);
    }

    @Override
    public void afterSent(Runnable task) {
        link.afterSent(task);
    }

    @Override
    public boolean takesSerialized() {
        return link.takesSerialized();
    }

    @Override
    public void sendSerialized(List<ByteBuffer> parts) {
        link.sendSerialized(parts);
    }

    @Override
    public boolean isReady() {
        return !pause.isActive() && link.isReady();
    }

    @Override
    public void setReading(boolean read) {
        reading = read;
        link.setReading(read && !(pausesReading && pause.isActive()));
    }

    @Override
    public void close() {
        pause.cancel();
        link.close();
    }

    @Override
    public void closeWithError(ErrorCode code, String message) {
        pause.cancel();
        link.closeWithError(code, message);
    }
}
