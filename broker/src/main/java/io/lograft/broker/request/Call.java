package io.lograft.broker.request;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.proto.v1.Error;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One row of the table of calls.
 *
 * @param resources what the caller needs access to; one denial refuses the call
 * @param error reads the outcome from a response
 */
public record Call<Q extends Message, P extends Message>(
        CallType<Q, P> type,
        RequestKind kind,
        Function<Q, List<Resource>> resources,
        Function<P, Error> error,
        Handler<Q, P> handler) {
    /** A call whose response has the field {@code error}, which receives the failure of the future. A defect stops the node. */
    public static <Q extends Message, P extends Message> Call<Q, P> async(
            CallType<Q, P> type,
            RequestKind kind,
            Function<Q, List<Resource>> resources,
            P empty,
            BiFunction<Q, Request, CompletableFuture<P>> work) {
        return new Call<>(
                type,
                kind,
                resources,
                Messages::errorOf,
                (message, request, reply) -> respond(request.loop(), empty, reply, () -> work.apply(message, request)));
    }

    /** This row, with the message types that its call type is known to have. */
    @SuppressWarnings("unchecked") // The call type decides both type arguments.
    public <A extends Message, B extends Message> Call<A, B> as(CallType<A, B> known) {
        if (!type.equals(known)) {
            throw new IllegalArgumentException(type.name() + " is not " + known.name());
        }
        return (Call<A, B>) this;
    }

    /** Replies with the result of the work, or with its failure in a response of the type of {@code empty}. */
    public static <P extends Message> void respond(
            EventLoop loop, P empty, CallReply<P> reply, Supplier<CompletableFuture<P>> work) {
        LoopFutures.finish(
                loop,
                LoopFutures.attempt(work),
                reply::reply,
                failure -> reply.reply(Messages.refusal(empty, Messages.error(failure))));
    }
}
