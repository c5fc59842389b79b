package io.lograft.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lograft.base.EventLoop;
import io.lograft.base.real.SystemClock;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Connections that arrive while the loop is busy. */
class AcceptQueueTest {
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final String TLS_START = "\026\003\001";

    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final NettyLoops loops = new NettyLoops("data", 1, new SystemClock(), (what, why) -> faults.add(why));
    private final List<Socket> sockets = new ArrayList<>();
    private final CompletableFuture<Void> free = new CompletableFuture<>();
    private final CompletableFuture<Integer> afterOnePoll = new CompletableFuture<>();
    private final CompletableFuture<String> kafkaBytes = new CompletableFuture<>();
    private final GrpcServer server = new GrpcServer(
            new PortName("client port", "port"),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new PortLimits(100, 100, 60_000, 10, 1 << 20, new NodeMemory(1 << 24, 1 << 24, 1 << 24, 1 << 24)),
            loops,
            MethodTable.ofPublicApi());

    @BeforeEach
    void startBusy() throws Exception {
        server.serveOtherProtocol(Recorder::new);
        server.start();
        EventLoop loop = loops.all().get(0);
        CompletableFuture<Void> busy = new CompletableFuture<>();
        // A timer runs after the tasks that start the listener, and the next one after exactly one poll.
        loop.schedule(0, () -> {
            busy.complete(null);
            free.join();
            loop.schedule(0, () -> afterOnePoll.complete(server.connections()));
        });
        busy.join();
    }

    @AfterEach
    void stop() throws Exception {
        free.complete(null);
        for (Socket socket : sockets) {
            socket.close();
        }
        server.stop(0);
        loops.close();
        assertEquals(List.of(), faults);
    }

    @Test
    void onePollAcceptsABoundedBatch() throws Exception {
        for (int i = 0; i < 20; i++) {
            send(PREFACE);
        }
        free.complete(null);

        assertEquals(16, afterOnePoll.join());
    }

    @Test
    void connectionsThatTheirClientsGaveUpAreNotServed() throws Exception {
        assumeTrue(Epoll.isAvailable());
        for (int i = 0; i < 20; i++) {
            send(PREFACE).close();
            send(TLS_START).close();
        }
        send("").close();
        try (Socket reset = send(PREFACE)) {
            reset.setSoLinger(true, 0);
        }
        send(PREFACE);
        send("");
        free.complete(null);

        assertEquals(2, afterOnePoll.join());
    }

    @Test
    void aKafkaRequestIsReadWholeAfterItsClientHasClosed() throws Exception {
        send("\0\0\0\6acks=0").close();
        free.complete(null);

        assertEquals("\0\0\0\6acks=0", kafkaBytes.get(30, TimeUnit.SECONDS));
    }

    private Socket send(String bytes) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        sockets.add(socket);
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    private final class Recorder extends SimpleChannelInboundHandler<ByteBuf> {
        private final StringBuilder received = new StringBuilder();

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            received.append(bytes.toString(StandardCharsets.ISO_8859_1));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            kafkaBytes.complete(received.toString());
        }
    }
}
