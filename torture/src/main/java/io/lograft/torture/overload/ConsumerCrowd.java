package io.lograft.torture.overload;

import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.base.EventLoop;
import io.lograft.client.PartitionDescription;
import io.lograft.client.grpc.GrpcLimits;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.tls.ClientAccess;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Consumers with connections of their own. Every seventh uses a gateway; the others fetch from each leader. Used by one thread. */
public final class ConsumerCrowd implements Consumers {
    private static final int GATEWAY_EVERY = 7;

    /** Small, so that what a stalled consumer does not read stays on the node. */
    private static final int WINDOW_BYTES = 128 << 10;

    private final Map<Integer, Address> nodes;
    private final ChannelCredentials credentials;
    private final NettyLoops loops;
    private final EventLoop loop;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<CatchUpReader<?, ?>> readers = new ArrayList<>();
    private final CompletableFuture<Void> fault = new CompletableFuture<>();

    /** {@code nodes} holds the client address of each node id. */
    public ConsumerCrowd(Map<Integer, Address> nodes, ClientAccess access, Clock clock) {
        this.nodes = nodes;
        this.credentials = access.channelCredentials();
        this.loops = new NettyLoops("crowd", 1, clock, (what, why) -> fault.completeExceptionally(why));
        this.loop = loops.all().get(0);
    }

    @Override
    public void connect(int count, Backlog backlog, Await await) throws NotInTimeException {
        Map<Integer, List<PartitionDescription>> byLeader =
                backlog.topic().partitions().stream().collect(Collectors.groupingBy(PartitionDescription::leader));
        List<Integer> ids = List.copyOf(nodes.keySet());
        for (int i = 0; i < count; i++) {
            if (i % GATEWAY_EVERY == 0) {
                readers.add(new GatewayReader(channelTo(ids.get(i % ids.size())), loop, backlog));
            } else {
                byLeader.forEach((leader, partitions) ->
                        readers.add(new FetchReader(channelTo(leader), loop, backlog, partitions)));
            }
        }
        await.until("the consumers connect", 120_000, () -> {
            long missing = channels.stream()
                    .filter(channel -> channel.getState(true) != ConnectivityState.READY)
                    .count();
            return missing == 0 ? null : missing + " connections are missing";
        });
    }

    @Override
    public void subscribe() {
        readers.forEach(reader -> loop.execute(reader::open));
    }

    @Override
    public CompletableFuture<?> read() {
        readers.forEach(reader -> loop.execute(reader::read));
        return CompletableFuture.anyOf(
                fault,
                CompletableFuture.allOf(
                        readers.stream().map(CatchUpReader::done).toArray(CompletableFuture<?>[]::new)));
    }

    private ManagedChannel channelTo(int node) {
        Address address = Objects.requireNonNull(nodes.get(node));
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        new InetSocketAddress(address.host(), address.port()), credentials)
                .eventLoopGroup(loops.group())
                .channelType(loops.channelType())
                .directExecutor()
                .disableRetry()
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(GrpcLimits.MESSAGE_BYTES_MAX)
                .build();
        channels.add(channel);
        return channel;
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        loops.close();
    }
}
