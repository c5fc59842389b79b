package io.lograft.server.grpc;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.lograft.base.ErrorCode;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.client.grpc.Peers;
import io.lograft.security.tls.TlsMode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Charges every connection and call of a port to the node's memory, and refuses those that do not fit. It sits in the listening
 * channel and in front of every service. Thread-safe.
 */
@NullMarked
@Sharable
final class MemoryGate extends ChannelInboundHandlerAdapter implements ServerInterceptor {
    private static final Logger LOG = LogManager.getLogger(MemoryGate.class);
    private static final int CONNECTION_BYTES = 8 << 10;
    private static final int TLS_CONNECTION_BYTES = 48 << 10;
    private static final int CALL_BYTES = 4 << 10;
    private static final long CLOSE_DELAY_MS = 20;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private record Socket(
            @Nullable SocketAddress local, @Nullable SocketAddress remote) {}

    private final NodeMemory memory;
    private final AdminReserve reserve;
    private final Peers peers;
    private final NettyLoops loops;
    private final int messageBytesMax;
    private final Map<Socket, Channel> channels = new ConcurrentHashMap<>();
    private final LongAdder rejections = new LongAdder();
    private final LongAdder refusedConnections = new LongAdder();
    private volatile int connectionBytes = CONNECTION_BYTES;
    private volatile long nextWarningMs = Long.MIN_VALUE;

    MemoryGate(NodeMemory memory, Peers peers, NettyLoops loops, int messageBytesMax, AdminReserve reserve) {
        this.reserve = reserve;
        this.memory = memory;
        this.peers = peers;
        this.loops = loops;
        this.messageBytesMax = messageBytesMax;
    }

    /** Until its first byte shows that it is plaintext, a connection also holds a TLS engine, and up to two records that were read ahead. */
    void chargeForTls() {
        connectionBytes = TLS_CONNECTION_BYTES;
    }

    /** The connections and calls that were refused or ended for lack of memory. */
    long rejections() {
        return rejections.sum();
    }

    long refusedConnections() {
        return refusedConnections.sum();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel accepted = (Channel) message;
        Socket socket = new Socket(accepted.localAddress(), accepted.remoteAddress());
        boolean charged = peers != Peers.NODES && !AdminReserve.holds(accepted);
        int bytes = charged && memory.admitConnection(connectionBytes) ? connectionBytes : 0;
        if (charged && bytes == 0) {
            refusedConnections.increment();
            rejected("a connection from " + socket.remote() + ": " + memory.connectionsFull());
            if (!reserve.admit(
                    accepted, "the node has no memory for further connections (connection.state.bytes.max)")) {
                // Only a registered channel completes its close future, which ConnectionGate counts on.
                context.channel().eventLoop().register(accepted).addListener(ChannelFutureListener.CLOSE);
                return;
            }
        }
        channels.put(socket, accepted);
        AtomicInteger held = new AtomicInteger(bytes);
        accepted.closeFuture().addListener(closed -> {
            channels.remove(socket, accepted);
            memory.connections().release(held.getAndSet(0));
        });
        if (bytes > CONNECTION_BYTES) {
            accepted.pipeline().addLast(new PlaintextRefund(held));
        }
        context.fireChannelRead(accepted);
    }

    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        Socket socket = new Socket(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        Channel channel = channels.get(socket);
        if (channel == null) {
            return refuse(call, ErrorCode.UNREACHABLE, "the connection is closed");
        }
        String method = call.getMethodDescriptor().getFullMethodName();
        String full = AdminReserve.refusal(channel, method);
        if (full != null) {
            // The delay lets the refusal leave first.
            loops.current().schedule(CLOSE_DELAY_MS, () -> AdminReserve.close(channel));
            return refuse(call, ErrorCode.THROTTLED, full);
        }
        CallPools pools = CallPools.of(memory, peers, method);
        int bytes = pools.fromClient() ? CALL_BYTES : 0;
        if (bytes > 0 && !memory.connections().tryTake(bytes)) {
            rejected(method + " from " + socket.remote() + ": " + memory.connectionsFull());
            return refuse(call, ErrorCode.THROTTLED, memory.connectionsFull());
        }
        MeteredConnection connection = MeteredConnection.of(channel, loops.current(), this::rejected);
        ReleasedClients.mark(call.getMethodDescriptor(), headers, connection.peerWindowBytes());
        TransportStream stream = connection.newestStream();
        MeteredCall<Q, P> metered = new MeteredCall<>(call, connection, stream, pools, messageBytesMax);
        connection.add(stream.id(), metered);
        return metered.start(next, headers, () -> {
            connection.remove(stream.id());
            memory.connections().release(bytes);
        });
    }

    static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, ErrorCode code, String why) {
        call.close(GrpcStatus.toStatus(code, why), GrpcStatus.trailers(code));
        return new ServerCall.Listener<>() {};
    }

    void rejected(String what) {
        rejections.increment();
        LOG.debug("Ended {}.", what);
        long nowMs = loops.current().clock().monotonicMs();
        if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            LOG.warn("Ended {}. This is logged once a minute; see lograft_memory_rejections_total.", what);
        }
    }

    /** Returns what was charged for TLS if the connection does not start a handshake. */
    private final class PlaintextRefund extends ByteToMessageDecoder {
        private final AtomicInteger held;

        PlaintextRefund(AtomicInteger held) {
            this.held = held;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (!TlsMode.startsHandshake(in.getByte(in.readerIndex()))
                    && held.compareAndSet(TLS_CONNECTION_BYTES, CONNECTION_BYTES)) {
                memory.connections().release(TLS_CONNECTION_BYTES - CONNECTION_BYTES);
            }
            context.pipeline().remove(this);
        }
    }
}
