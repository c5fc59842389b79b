package io.lograft.server.grpc;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.real.SystemClock;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.BatchLogServiceGrpc;
import io.lograft.proto.v1.ClusterServiceGrpc;
import io.lograft.proto.v1.DescribeClusterRequest;
import io.lograft.proto.v1.DescribeClusterResponse;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.FetchResponse;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port slows clients down to stay within its pools, and takes memory back from those that stall. */
class BackpressureTest {
    private static final int MIB = 1 << 20;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final ByteString EIGHT_MIB = ByteString.copyFrom(new byte[8 * MIB]);

    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final NettyLoops loops = new NettyLoops("server", 1, new SystemClock(), (what, why) -> faults.add(why));
    private final NodeMemory memory = new NodeMemory(24 * MIB, 16 * MIB, MIB, 256 << 10);
    private final GrpcServer server = new GrpcServer(
            new PortName("test port", "test.port"),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new PortLimits(100, 100, 60_000, 100, 9 * MIB, memory),
            loops,
            MethodTable.ofPublicApi());
    private final BlockingQueue<Link<ProduceResponse>> paused = new LinkedBlockingQueue<>();
    private final List<Status.Code> statuses = new CopyOnWriteArrayList<>();
    private final AtomicInteger handlersClosed = new AtomicInteger();
    private ManagedChannel channel;

    @BeforeEach
    void start() throws PortUnavailableException {
        server.serveStubs(new GrpcServer.Routing() {
            @Override
            public <Q, P> CallAcceptor<Q, P> route(CallType<Q, P> type, CallAcceptor<Q, P> local) {
                return local;
            }
        });
        server.serve(
                Rpc.PRODUCE,
                (link, peer, loop) -> handler(() -> {
                    link.setReading(false);
                    paused.add(link);
                }));
        server.serve(
                Rpc.FETCH,
                (link, peer, loop) -> handler(() -> link.send(FetchResponse.newBuilder()
                        .addData(FetchData.newBuilder().setBatches(EIGHT_MIB))
                        .build())));
        server.serve(
                Rpc.DESCRIBE_CLUSTER,
                (request, peer, loop, reply) -> reply.reply(DescribeClusterResponse.getDefaultInstance()));
        server.start();
        channel = NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()))
                .usePlaintext()
                .flowControlWindow(MIB)
                .build();
    }

    @AfterEach
    void nothingStaysReserved() throws InterruptedException {
        channel.shutdownNow();
        await().atMost(LIMIT)
                .until(() -> memory.connections().bytesInFlight()
                                + memory.clientRequests().usedBytes()
                                + memory.responses().usedBytes()
                        == 0);
        server.stop(0);
        loops.close();
        assertEquals(List.of(), faults);
    }

    /** Compressed, each request has a few KiB. */
    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void largeRequestsWaitTheirTurnWhileSmallOnesPass(String encoding) throws InterruptedException {
        for (int i = 0; i < 12; i++) {
            open(BatchLogServiceGrpc.getProduceMethod(), CallOptions.DEFAULT.withCompression(encoding))
                    .sendMessage(ProduceRequest.newBuilder()
                            .addBatches(PartitionBatch.newBuilder().setBatch(EIGHT_MIB))
                            .build());
        }
        await().atMost(LIMIT)
                .until(() ->
                        paused.size() == 2 && memory.clientRequests().messages().waiters() == 10);
        assertTrue(memory.clientRequests().usedBytes() < 17 * MIB);
        assertServes();

        for (int i = 0; i < 12; i++) {
            Link<ProduceResponse> link = paused.poll(1, TimeUnit.MINUTES);
            assertNotNull(link, "request " + i);
            loops.all().get(0).execute(() -> link.setReading(true));
        }
        assertEquals(List.of(), statuses);
    }

    @Test
    void aStreamThatIsNotReadGivesWayAndItsConnectionSurvives() {
        open(BatchLogServiceGrpc.getProduceMethod());
        ClientCall<FetchRequest, FetchResponse> fetch = open(BatchLogServiceGrpc.getFetchMethod());
        fetch.sendMessage(FetchRequest.getDefaultInstance());

        awaitMemoryTakenBack();
        fetch.request(1);

        await().atMost(LIMIT).until(() -> statuses.equals(List.of(Status.Code.RESOURCE_EXHAUSTED)));
        assertServes();
        assertEquals(1, handlersClosed.get());
    }

    @Test
    void aPeerThatDoesNotReadItsSocketGivesWay() throws IOException {
        try (RawHttp2 peer = new RawHttp2(server.port())) {
            byte[] gigabyte = {0x40, 0, 0, 0};
            int windowUpdate = 8;
            peer.begin()
                    .call(1, Rpc.FETCH.name())
                    .frame(windowUpdate, 0, 0, gigabyte)
                    .frame(windowUpdate, 0, 1, gigabyte)
                    .partOfMessage(1, 0, 0)
                    .partOfMessage(1, 0, 0);

            awaitMemoryTakenBack();

            await().atMost(LIMIT).until(() -> server.connections() == 0);
        }
    }

    @Test
    void responsesThatNobodyReservedAreBoundedToo() {
        for (int i = 0; i < 20; i++) {
            open(BatchLogServiceGrpc.getFetchMethod()).sendMessage(FetchRequest.getDefaultInstance());
        }

        await().atMost(LIMIT).until(() -> statuses.size() >= 16);
        assertTrue(memory.responses().usedBytes() < 33 * MIB);
        assertServes();
    }

    @Test
    void callsAndConnectionsAreBoundedTogether() throws IOException {
        for (int i = 0; i < 70; i++) {
            open(BatchLogServiceGrpc.getProduceMethod());
        }

        await().atMost(LIMIT).until(() -> statuses.equals(Collections.nCopies(8, Status.Code.RESOURCE_EXHAUSTED)));
        try (RawHttp2 peer = new RawHttp2(server.port())) {
            assertTrue(peer.isCut());
        }
        await().atMost(LIMIT).until(() -> server.connections() == 1);
        assertEquals(9, server.memoryRejections());
    }

    @Test
    void aCallerMayNameTheIdentityEncoding() throws IOException {
        try (RawHttp2 peer = new RawHttp2(server.port())) {
            peer.begin()
                    .call(1, Rpc.PRODUCE.name(), "grpc-encoding", "identity")
                    .partOfMessage(1, 0, 0);

            await().atMost(LIMIT).until(() -> paused.size() == 1);
        }
    }

    private void awaitMemoryTakenBack() {
        await().atMost(LIMIT).until(() -> memory.responses().usedBytes() >= 8 * MIB);
        MemoryPool.Reservation other = memory.responses().newReservation();
        assertFalse(other.reserve(8 * MIB, other::release));
        await().atMost(LIMIT).until(() -> memory.responses().usedBytes() == 0 && handlersClosed.get() == 1);
    }

    private void assertServes() {
        assertNotNull(ClusterServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(LIMIT)
                .describeCluster(DescribeClusterRequest.getDefaultInstance()));
    }

    /** A call that never reads a response. */
    private <Q, P> ClientCall<Q, P> open(MethodDescriptor<Q, P> method) {
        return open(method, CallOptions.DEFAULT);
    }

    private <Q, P> ClientCall<Q, P> open(MethodDescriptor<Q, P> method, CallOptions options) {
        ClientCall<Q, P> call = channel.newCall(method, options);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        statuses.add(status.getCode());
                    }
                },
                new Metadata());
        return call;
    }

    private <Q> LinkHandler<Q> handler(Runnable onMessage) {
        return new LinkHandler<>() {
            @Override
            public void onMessage(Q message) {
                onMessage.run();
            }

            @Override
            public void onClosed(Closed cause) {
                handlersClosed.incrementAndGet();
            }
        };
    }
}
