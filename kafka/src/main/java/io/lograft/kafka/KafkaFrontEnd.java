package io.lograft.kafka;

import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Peer;
import io.lograft.base.StreamAcceptor;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.broker.request.Listener;
import io.lograft.kafka.wire.Frame;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Accepts the connections of Kafka clients. Thread-safe. */
public record KafkaFrontEnd(BrokerApi broker, Routes routes, int nodeId, Listener listener, KafkaObserver observer)
        implements StreamAcceptor<Frame, List<ByteBuffer>> {

    @Override
    public LinkHandler<Frame> accept(Link<List<ByteBuffer>> link, Peer peer, EventLoop loop) {
        return accept(link, Transport.plaintext(peer.address()), null, loop);
    }

    /** {@code logins} is null on a node without security. */
    public KafkaSession accept(
            Link<List<ByteBuffer>> link, Transport transport, @Nullable Logins logins, EventLoop loop) {
        return new KafkaConnection(this, link, transport, logins, loop);
    }
}
