package io.lograft.bench.compare;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.lograft.testkit.tls.ClientAccess;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Opens channels for generated stubs, to one node after the other and without regard to leaders. Thread-safe. */
@NullMarked
final class Gateways {
    private final ClientAccess access;
    private final AtomicInteger opened = new AtomicInteger();

    Gateways(ClientAccess access) {
        this.access = access;
    }

    /** The caller shuts the channel down. */
    ManagedChannel open() {
        String[] nodes = access.bootstrapServers().split(",", -1);
        return Grpc.newChannelBuilder(nodes[opened.getAndIncrement() % nodes.length], access.channelCredentials())
                .build();
    }
}
