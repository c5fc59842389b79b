package io.lograft.server.service;

import com.google.protobuf.MessageLite;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.LinkHandler;
import io.lograft.base.NetServer;
import io.lograft.base.Peer;
import io.lograft.base.StreamAcceptor;
import io.lograft.base.StreamType;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.SubscribeResponse;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A port for the gateway's services that counts their messages against the caller's quota, on the node where they enter. */
@NullMarked
record GatewayQuotas(BrokerApi broker, Listener listener, NetServer port) implements NetServer {
    @Override
    public <Q, P> void serve(CallType<Q, P> type, CallAcceptor<Q, P> acceptor) {
        boolean fetches = type.name().equals(Rpc.PULL.name()) || type.name().equals(Rpc.READ_KEY.name());
        if (fetches || type.name().equals(Rpc.ACKNOWLEDGE.name())) {
            port.serve(type, new ConsumerCallQuotas<>(broker, listener, fetches, forQueueReaders(acceptor)));
            return;
        }
        boolean publishes =
                type.name().equals(Rpc.PUBLISH.name()) || type.name().equals(Rpc.PUBLISH_TRANSACTION.name());
        port.serve(type, (message, peer, loop, reply) -> {
            ThrottledReply<P> throttled =
                    new ThrottledReply<>(reply, loop, broker.memory().connections());
            Refusal refusal = broker.admitToGateway(
                    new Caller(peer, listener, peer.clientId(), throttled),
                    publishes ? RequestKind.PUBLISH : RequestKind.OPEN_PRODUCER,
                    publishes ? size(message) : 0,
                    loop);
            if (refusal == null) {
                acceptor.accept(message, peer, loop, throttled);
            } else {
                throttled.fail(refusal.code(), refusal.message());
            }
        });
    }

    @Override
    public <Q, P> void serve(StreamType<Q, P> type, StreamAcceptor<Q, P> acceptor) {
        boolean subscribes =
                type.name().equals(Rpc.SUBSCRIBE.name()) || type.name().equals(Rpc.RECEIVE.name());
        port.serve(type, (link, peer, loop) -> {
            ThrottledStream<P> throttled = new ThrottledStream<>(link, loop, !subscribes);
            Caller caller = new Caller(peer, listener, peer.clientId(), throttled);
            if (subscribes) {
                Refusal refusal = broker.admitToGateway(caller, RequestKind.SUBSCRIBE, 0, loop);
                if (refusal != null) {
                    return LinkHandler.refusing(throttled, refusal.code(), refusal.message());
                }
                throttled.onSent(message -> broker.quotas().onFetched(caller, size(message) + skippedBytes(message)));
                throttled.fetchesFor(caller, broker.quotas());
                return throttled.serve(acceptor.accept(throttled, peer, loop));
            }
            return new ForwardingHandler<Q>(throttled.serve(acceptor.accept(throttled, peer, loop))) {
                @Override
                public void onMessage(Q message) {
                    Refusal refusal = broker.admitToGateway(caller, RequestKind.PUBLISH_STREAM, size(message), loop);
                    if (refusal == null) {
                        super.onMessage(message);
                    } else {
                        throttled.closeWithError(refusal.code(), refusal.message());
                        onClosed(new Closed(refusal.code(), false, refusal.message()));
                    }
                }
            };
        });
    }

    /** A unary call of a queue takes memory and streams before any leader sees it, so its rights are checked here too. */
    private <Q, P> CallAcceptor<Q, P> forQueueReaders(CallAcceptor<Q, P> acceptor) {
        return (message, peer, loop, reply) -> {
            Refusal denied = null;
            if (message instanceof PullRequest pull) {
                denied = denial(peer, RequestKind.PULL, pull.getQueue(), pull.getTopic());
            } else if (message instanceof AcknowledgeRequest decisions) {
                denied = denial(peer, RequestKind.ACKNOWLEDGE, decisions.getQueue(), decisions.getTopic());
            }
            if (denied == null) {
                acceptor.accept(message, peer, loop, reply);
            } else {
                reply.fail(denied.code(), denied.message());
            }
        };
    }

    private @Nullable Refusal denial(Peer peer, RequestKind kind, String queue, String topic) {
        Caller caller = new Caller(peer, listener, peer.clientId());
        Refusal denied = broker.authorize(caller, kind, new Resource.Group(queue));
        return denied != null ? denied : broker.authorize(caller, kind, new Resource.Topic(topic));
    }

    private static int size(Object message) {
        return ((MessageLite) message).getSerializedSize();
    }

    /** The node has read what a filter skips. */
    private static long skippedBytes(Object message) {
        return message instanceof SubscribeResponse response
                ? response.getSkipped().getBytes()
                : 0;
    }
}
