package io.lograft.broker.request;

import io.lograft.base.CallReply;

/** Executes one kind of call that the chain has admitted. */
public interface Handler<Q, P> {
    /** Called on the request's loop. Uses {@code reply} exactly once, from any thread. */
    void handle(Q message, Request request, CallReply<P> reply);
}
