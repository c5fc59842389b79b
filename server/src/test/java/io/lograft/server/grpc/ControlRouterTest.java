package io.lograft.server.grpc;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.real.SystemClock;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DescribeClusterRequest;
import io.lograft.proto.v1.DescribeClusterResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ControlRouterTest {
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();

    @Test
    void controlConnectionsAreServedWhileTheDataLoopIsBusy() throws Exception {
        MethodTable methods = MethodTable.ofPublicApi();
        CompletableFuture<Void> free = new CompletableFuture<>();
        try (NettyLoops data = loops("data");
                NettyLoops control = loops("control");
                NettyLoops client = loops("client");
                GrpcNet ordinary = new GrpcNet(client, methods);
                GrpcNet heartbeats = GrpcNet.forControl(client, methods)) {
            GrpcServer server = start(data, control, methods);
            assertTrue(servingThread(ordinary, client, server).startsWith("data"));

            data.all().get(0).execute(free::join);
            try {
                assertTrue(servingThread(heartbeats, client, server).startsWith("control"));
            } finally {
                free.complete(null);
                server.stop(0);
            }
        }
        assertEquals(List.of(), faults);
    }

    @Test
    void silentConnectionsBeyondTheLimitReplaceTheOldest() throws Exception {
        MethodTable methods = MethodTable.ofPublicApi();
        List<Socket> silent = new ArrayList<>();
        try (NettyLoops data = loops("data");
                NettyLoops control = loops("control");
                NettyLoops client = loops("client");
                GrpcNet heartbeats = GrpcNet.forControl(client, methods)) {
            GrpcServer server = start(data, control, methods);
            try {
                assertTrue(servingThread(heartbeats, client, server).startsWith("control"));
                for (int i = 0; i <= ControlRouter.SILENT_CONNECTIONS_MAX; i++) {
                    silent.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
                }

                assertEquals(-1, silent.get(0).getInputStream().read());
                await().until(() -> server.connections() == ControlRouter.SILENT_CONNECTIONS_MAX + 1);
                assertTrue(servingThread(heartbeats, client, server).startsWith("control"));
            } finally {
                for (Socket socket : silent) {
                    socket.close();
                }
                server.stop(0);
            }
        }
        assertEquals(List.of(), faults);
    }

    private static GrpcServer start(NettyLoops data, NettyLoops control, MethodTable methods) throws Exception {
        GrpcServer server = new GrpcServer(
                new PortName("node port", "node.port"),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new PortLimits(1_000, 1_000, 60_000, 10, 1 << 20, new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20)),
                data,
                methods,
                Optional.of(control));
        server.serve(
                Rpc.DESCRIBE_CLUSTER,
                (request, peer, loop, reply) ->
                        reply.fail(ErrorCode.NOT_READY, Thread.currentThread().getName()));
        server.start();
        return server;
    }

    private NettyLoops loops(String name) {
        return new NettyLoops(name, 1, new SystemClock(), (what, why) -> faults.add(why));
    }

    private static String servingThread(GrpcNet net, NettyLoops client, GrpcServer server) {
        CompletableFuture<String> name = new CompletableFuture<>();
        net.call(
                new Address("127.0.0.1", server.port()),
                Rpc.DESCRIBE_CLUSTER,
                DescribeClusterRequest.getDefaultInstance(),
                30_000,
                client.all().get(0),
                new CallHandler<>() {
                    @Override
                    public void onReply(DescribeClusterResponse reply) {
                        name.complete("an unexpected reply");
                    }

                    @Override
                    public void onFailure(Closed cause) {
                        name.complete(cause.message());
                    }
                });
        return name.join();
    }
}
