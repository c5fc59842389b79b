package io.lograft.broker.admin;

import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.proto.v1.Error;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Asks a particular broker over its node port, this one as well as any other. Thread-safe. */
public final class BrokerCalls {
    private static final long TIMEOUT_MS = 3_000;

    private final Net net;
    private final MetadataView view;

    public BrokerCalls(Net net, MetadataView view) {
        this.net = net;
        this.view = view;
    }

    /** The answer comes on the loop; UNKNOWN_BROKER if none of this id is registered. */
    <Q, P> void ask(int broker, CallType<Q, P> type, Q request, EventLoop loop, CallHandler<P> handler) {
        BrokerImage known = view.image().broker(broker);
        if (known == null) {
            handler.onFailure(new Closed(
                    ErrorCode.UNKNOWN_BROKER,
                    true,
                    "no broker " + broker + " is registered; describe the cluster to see which are"));
            return;
        }
        net.call(known.nodeAddress(), type, request, TIMEOUT_MS, loop, handler);
    }

    /**
     * Serves calls by passing them on to the broker that they name. One that does not answer is refused as UNKNOWN_BROKER,
     * so that nobody tries again and again.
     *
     * @param refusal the answer where the broker gave none
     */
    public <Q, P> Handler<Q, P> passedOn(CallType<Q, P> type, ToIntFunction<Q> broker, Function<Error, P> refusal) {
        return (request, context, reply) -> {
            int asked = broker.applyAsInt(request);
            ask(asked, type, request, context.loop(), new CallHandler<>() {
                @Override
                public void onReply(P answer) {
                    reply.reply(answer);
                }

                @Override
                public void onFailure(Closed cause) {
                    ErrorCode code =
                            cause.code() == ErrorCode.UNSUPPORTED_VERSION ? cause.code() : ErrorCode.UNKNOWN_BROKER;
                    reply.reply(refusal.apply(Messages.error(code, why(asked, cause))));
                }
            });
        };
    }

    private static String why(int broker, Closed cause) {
        return switch (cause.code()) {
            case UNKNOWN_BROKER -> cause.message();
            case UNSUPPORTED_VERSION -> "broker " + broker + " runs an older release, which cannot do this; upgrade it";
            default ->
                "broker " + broker + " did not respond (" + cause.message() + "); start it, or check that this node"
                        + " reaches its node port";
        };
    }
}
