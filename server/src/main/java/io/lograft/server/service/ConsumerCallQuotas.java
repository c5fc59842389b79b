package io.lograft.server.service;

import com.google.protobuf.MessageLite;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Peer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.RequestKind;
import io.lograft.proto.v1.ReadKeyResponse;
import org.jspecify.annotations.NullMarked;

/**
 * Counts {@code Pull}, {@code ReadKey} or {@code Acknowledge} against the caller's quota, without using up the time of its locks. A pull pauses before it takes records,
 * for what earlier ones have fetched. An acknowledgement takes effect at once and pauses afterwards, because a refusal would repeat finished work.
 */
@NullMarked
record ConsumerCallQuotas<Q, P>(BrokerApi broker, Listener listener, boolean pulls, CallAcceptor<Q, P> acceptor)
        implements CallAcceptor<Q, P> {
    @Override
    public void accept(Q message, Peer peer, EventLoop loop, CallReply<P> reply) {
        ThrottledReply<P> throttled =
                new ThrottledReply<>(reply, loop, broker.memory().connections());
        Caller caller = new Caller(peer, listener, peer.clientId(), throttled);
        if (!pulls) {
            var unused = broker.quotas().admit(caller, RequestKind.ACKNOWLEDGE, 0);
            acceptor.accept(message, peer, loop, throttled);
            return;
        }
        Refusal refusal = broker.admitToGateway(caller, RequestKind.PULL, 0, loop);
        if (refusal == null) {
            throttled.afterPause(
                    () -> acceptor.accept(message, peer, loop, new Counted<>(broker.quotas(), caller, reply)));
        } else {
            throttled.fail(refusal.code(), refusal.message());
        }
    }

    private record Counted<P>(Quotas quotas, Caller caller, CallReply<P> target) implements CallReply<P> {
        @Override
        public void reply(P response) {
            long skipped = response instanceof ReadKeyResponse read ? read.getSkippedBytes() : 0;
            quotas.onFetched(caller, ((MessageLite) response).getSerializedSize() + skipped);
            target.reply(response);
        }

        @Override
        public void fail(ErrorCode code, String message) {
            target.fail(code, message);
        }

        @Override
        public boolean isCancelled() {
            return target.isCancelled();
        }
    }
}
