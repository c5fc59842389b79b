package io.lograft.broker.request;

import io.lograft.base.Peer;

/**
 * Who sent a request.
 *
 * @param peer the remote address and the authenticated principal
 * @param clientId chosen by the client, and not authenticated; empty if the protocol has none
 */
public record Caller(Peer peer, Listener listener, String clientId, Throttler throttler) {
    public Caller(Peer peer, Listener listener, String clientId) {
        this(peer, listener, clientId, Throttler.NONE);
    }
}
