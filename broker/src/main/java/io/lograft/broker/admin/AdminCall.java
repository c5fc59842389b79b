package io.lograft.broker.admin;

import io.lograft.base.CallReply;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Request;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.v1.Error;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One kind of change that a client asks for: passes it to the active controller, and answers once this node's own image
 * holds the change, so that the client finds here what it was told. Thread-safe.
 *
 * @param <Q> the request
 * @param <P> the response
 */
record AdminCall<Q, P>(
        ControllerAccess controller,
        Barrier barrier,
        BiFunction<ControlRequest.Builder, Q, ControlRequest.Builder> wrap,
        Function<ControlResponse, P> unwrap,
        Function<Error, P> refusal)
        implements Handler<Q, P> {
    private static final long TIMEOUT_MS = 30_000;

    @Override
    public void handle(Q message, Request request, CallReply<P> reply) {
        new ControllerChanges(controller, barrier)
                .ask(
                        wrap.apply(ControlRequest.newBuilder(), message),
                        TIMEOUT_MS,
                        request.loop(),
                        answer -> reply.reply(
                                answer.hasError() ? refusal.apply(answer.getError()) : unwrap.apply(answer)));
    }
}
