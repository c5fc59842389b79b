package io.lograft.server.service;

import io.lograft.base.Closed;
import io.lograft.base.LinkHandler;
import org.jspecify.annotations.NullMarked;

/** Passes everything on to another handler. */
@NullMarked
abstract class ForwardingHandler<Q> implements LinkHandler<Q> {
    private final LinkHandler<Q> handler;

    ForwardingHandler(LinkHandler<Q> handler) {
        this.handler = handler;
    }

    @Override
    public void onMessage(Q message) {
        handler.onMessage(message);
    }

    @Override
    public void onReady() {
        handler.onReady();
    }

    @Override
    public boolean onHalfClosed() {
        return handler.onHalfClosed();
    }

    @Override
    public void onClosed(Closed cause) {
        handler.onClosed(cause);
    }
}
