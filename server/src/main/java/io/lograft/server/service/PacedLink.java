package io.lograft.server.service;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.broker.request.Pacer;
import io.lograft.broker.request.QuotaPause;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A client's stream that neither reads nor is ready while its caller is paused by a quota. Owned by its loop. */
@NullMarked
final class PacedLink<P> implements Link<P>, Pacer {
    private final Link<P> link;
    private final QuotaPause pause;
    private Runnable onReady = () -> {};
    private Consumer<P> onSent = message -> {};
    private boolean reading = true;

    PacedLink(Link<P> link, EventLoop loop) {
        this.link = link;
        this.pause = new QuotaPause(loop, this::resume);
    }

    /** Tells the handler when a pause ends, and returns it. */
    <Q> LinkHandler<Q> serve(LinkHandler<Q> handler) {
        onReady = handler::onReady;
        return handler;
    }

    void onSent(Consumer<P> listener) {
        onSent = listener;
    }

    @Override
    public void pause(long delayMs) {
        pause.pause(delayMs);
        link.setReading(false);
    }

    private void resume() {
        link.setReading(reading);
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
    public boolean isReady() {
        return !pause.isActive() && link.isReady();
    }

    @Override
    public void setReading(boolean read) {
        reading = read;
        link.setReading(read && !pause.isActive());
    }

    @Override
    public void close() {
        link.close();
    }

    @Override
    public void closeWithError(ErrorCode code, String message) {
        link.closeWithError(code, message);
    }
}
