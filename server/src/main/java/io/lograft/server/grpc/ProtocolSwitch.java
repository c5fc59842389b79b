package io.lograft.server.grpc;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.InternalWriteBufferingAndExceptionHandlerUtils;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.lograft.client.grpc.NettyLoops;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Shares a port between gRPC and another protocol, by a connection's first four bytes after TLS. gRPC has no public hook for this, so this
 * class alone uses its internal negotiator API. Until the bytes arrive, gRPC's handshake timeout applies.
 */
@NullMarked
final class ProtocolSwitch implements InternalProtocolNegotiator.ProtocolNegotiator {
    /** "PRI ", the start of HTTP/2's preface. As the length of a Kafka frame it would be 1.3 GB. */
    private static final int HTTP2 = 0x50524920;

    private final InternalProtocolNegotiator.ProtocolNegotiator plaintext =
            InternalProtocolNegotiators.serverPlaintext();
    private static final Attributes.Key<ServerInterceptor> GUARD = Attributes.Key.create("lograft-guard");

    /** Passes each call of a guarded port to the interceptor of its connection. */
    static final ServerInterceptor GUARDS = new ServerInterceptor() {
        @Override
        public <Q, P> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
            return Objects.requireNonNull(call.getAttributes().get(GUARD)).interceptCall(call, headers, next);
        }
    };

    private final @Nullable Function<Channel, ChannelHandler> other;
    private final @Nullable PortGuard guard;
    private final NettyLoops loops;

    private ProtocolSwitch(
            @Nullable Function<Channel, ChannelHandler> other, @Nullable PortGuard guard, NettyLoops loops) {
        this.other = other;
        this.guard = guard;
        this.loops = loops;
    }

    /** {@code other} is null for gRPC alone, {@code guard} for a port without TLS. */
    static ServerCredentials credentials(
            @Nullable Function<Channel, ChannelHandler> other, @Nullable PortGuard guard, NettyLoops loops) {
        return InternalNettyServerCredentials.create(new ProtocolSwitch(other, guard, loops));
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.cached("http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new Detector(grpc);
    }

    @Override
    public void close() {
        plaintext.close();
    }

    private final class Detector extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler grpc;
        private @Nullable ProtocolNegotiationEvent negotiation;

        Detector(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            context.channel()
                    .config()
                    .setRecvByteBufAllocator(new ReadSizes()
                            .maxMessagesPerRead(context.channel().metadata().defaultMaxMessagesPerRead()));
            if (guard != null) {
                context.pipeline().addBefore(context.name(), null, guard.tls().newHandler());
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            if (event instanceof ProtocolNegotiationEvent started) {
                negotiation = started;
            } else {
                super.userEventTriggered(context, event);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < Integer.BYTES) {
                return;
            }
            if (other == null || in.getInt(in.readerIndex()) == HTTP2) {
                context.pipeline().addAfter(context.name(), null, plaintext.newHandler(grpc));
                context.fireUserEventTriggered(guarded(Objects.requireNonNull(negotiation), context.channel()));
            } else {
                InternalWriteBufferingAndExceptionHandlerUtils.writeBufferingAndRemove(context.channel());
                grpc.notifyUnused();
                context.pipeline().addAfter(context.name(), null, other.apply(context.channel()));
            }
            // Removing a decoder passes its bytes on.
            context.pipeline().remove(this);
        }

        private ProtocolNegotiationEvent guarded(ProtocolNegotiationEvent event, Channel channel) {
            return guard == null
                    ? event
                    : InternalProtocolNegotiationEvent.withAttributes(
                            event,
                            InternalProtocolNegotiationEvent.getAttributes(event).toBuilder()
                                    .set(GUARD, guard.guard(channel, loops.current()))
                                    .build());
        }
    }
}
