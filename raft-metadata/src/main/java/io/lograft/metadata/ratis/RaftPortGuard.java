package io.lograft.metadata.ratis;

import io.lograft.security.tls.NodeTls;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler.Sharable;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.SocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections of the Raft port, and serves only the protocol between voters on it. Ratis would also accept writes and
 * membership changes there. Owns the port's network threads. Thread-safe.
 */
@NullMarked
@Sharable
final class RaftPortGuard extends ChannelInboundHandlerAdapter implements GrpcServices.Customizer, ServerInterceptor {
    /** A quorum has at most nine voters with a few connections each. The rest is for broken connections that have not timed out. */
    static final int CONNECTIONS_PER_IP_MAX = 128;

    static final long HANDSHAKE_LIMIT_MS = 10_000;

    private static final int CONNECTIONS_MAX = 512;
    private static final int CALLS_PER_CONNECTION_MAX = 128;
    private static final int RESETS_WINDOW_S = 30;
    private static final Logger LOG = LogManager.getLogger(RaftPortGuard.class);

    private final EventLoopGroup threads = new NioEventLoopGroup(2, new DefaultThreadFactory("raft-port", true));
    private final List<InetAddress> open = new ArrayList<>();
    private final AtomicBoolean reported = new AtomicBoolean();
    private final @Nullable NodeTls tls;
    private final Consumer<RequestVoteRequestProto> beforeVote;
    private final LongConsumer onPreVoteGranted;

    RaftPortGuard(@Nullable NodeTls tls, Consumer<RequestVoteRequestProto> beforeVote, LongConsumer onPreVoteGranted) {
        this.tls = tls;
        this.beforeVote = beforeVote;
        this.onPreVoteGranted = onPreVoteGranted;
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        if (tls != null) {
            new RaftTls(tls).install(builder);
        }
        return builder.bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                .channelFactory(() -> {
                    NioServerSocketChannel channel = new NioServerSocketChannel();
                    channel.pipeline().addFirst(this);
                    return channel;
                })
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                .maxRstFramesPerWindow(2 * CALLS_PER_CONNECTION_MAX, RESETS_WINDOW_S)
                .handshakeTimeout(HANDSHAKE_LIMIT_MS, TimeUnit.MILLISECONDS)
                .keepAliveTime(30, TimeUnit.SECONDS)
                .intercept(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        SocketChannel accepted = (SocketChannel) message;
        InetAddress address = accepted.remoteAddress().getAddress();
        if (admit(address)) {
            var unused = accepted.closeFuture().addListener(closed -> {
                synchronized (open) {
                    open.remove(address);
                }
            });
            context.fireChannelRead(accepted);
            return;
        }
        accepted.unsafe().closeForcibly();
        if (!reported.getAndSet(true)) {
            LOG.warn(
                    "The Raft port refused a connection from {}: it allows {} per address and {} in total. Only voters should connect to raft.port.",
                    address.getHostAddress(),
                    CONNECTIONS_PER_IP_MAX,
                    CONNECTIONS_MAX);
        }
    }

    private boolean admit(InetAddress address) {
        synchronized (open) {
            return open.size() < CONNECTIONS_MAX
                    && Collections.frequency(open, address) < CONNECTIONS_PER_IP_MAX
                    && open.add(address);
        }
    }

    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        String refusal = tls == null ? null : tls.refusal(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        if (refusal != null) {
            call.close(Status.UNAUTHENTICATED.withDescription(refusal), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(
                call.getMethodDescriptor().getServiceName())) {
            return reportingVotes(call, headers, next);
        }
        call.close(
                Status.PERMISSION_DENIED.withDescription("this port serves only voters; use lograft quorum"),
                new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private <Q, P> ServerCall.Listener<Q> reportingVotes(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        AtomicBoolean preVote = new AtomicBoolean();
        ServerCall<Q, P> replies = new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(P message) {
                if (preVote.get()
                        && message instanceof RequestVoteReplyProto reply
                        && reply.getServerReply().getSuccess()) {
                    onPreVoteGranted.accept(reply.getTerm());
                }
                super.sendMessage(message);
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(replies, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof RequestVoteRequestProto vote) {
                    preVote.set(vote.getPreVote());
                    beforeVote.accept(vote);
                }
                super.onMessage(message);
            }
        };
    }

    void close() {
        threads.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
