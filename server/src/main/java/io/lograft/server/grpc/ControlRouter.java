package io.lograft.server.grpc;

import io.lograft.client.grpc.GrpcLimits;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.security.tls.TlsMode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Moves other nodes' control connections to the control thread, so that heartbeats do not wait for busy data loops. gRPC fixes a
 * connection's thread when it takes the connection, so the HTTP/2 preface or the TLS ClientHello is read here first and then replayed. Sits in the
 * listening channel, and runs on its loop.
 */
@NullMarked
final class ControlRouter extends ChannelInboundHandlerAdapter {
    private static final int PREFACE_BYTES = 24;
    private static final int SETTINGS_AT = PREFACE_BYTES + Http2CodecUtil.FRAME_HEADER_LENGTH;
    private static final int SETTINGS_BYTES_MAX = 256;
    private static final int TLS_HEADER_BYTES = 5;
    private static final int TLS_RECORD_BYTES_MAX = 16 << 10;
    private static final int TIMEOUT_S = 10;

    /**
     * Nodes send their preface at once. Thousands of silent connections would delay heartbeats when they close together. This is no
     * lower than the port's default limit per address, so one host alone cannot displace another's connection.
     */
    static final int SILENT_CONNECTIONS_MAX = 256;

    private final NettyLoops control;

    /** Not yet routed, oldest first. */
    private final Set<Channel> silent = new LinkedHashSet<>();

    ControlRouter(NettyLoops control) {
        this.control = control;
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object message) {
        Channel accepted = (Channel) message;
        // gRPC sets its own allocator later; Netty's default would be a second pool.
        accepted.config().setAllocator(UnpooledByteBufAllocator.DEFAULT);
        accepted.pipeline().addFirst(new Preface(listener, accepted));
        listener.channel().eventLoop().register(accepted).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        silent.add(accepted);
        if (silent.size() > SILENT_CONNECTIONS_MAX) {
            Channel oldest = silent.iterator().next();
            silent.remove(oldest);
            close(oldest);
        }
    }

    private final class Preface extends ChannelInboundHandlerAdapter {
        private final ChannelHandlerContext listener;
        private final ByteBuf received = Unpooled.buffer();
        private final Future<?> timeout;
        private boolean routed;

        Preface(ChannelHandlerContext listener, Channel accepted) {
            this.listener = listener;
            this.timeout = listener.executor().schedule(() -> close(accepted), TIMEOUT_S, TimeUnit.SECONDS);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            received.writeBytes(bytes);
            bytes.release();
            if (routed || received.readableBytes() < SETTINGS_AT) {
                return;
            }
            if (TlsMode.startsHandshake(received.getByte(0))) {
                routeTls(context.channel());
                return;
            }
            int length = received.getUnsignedMedium(PREFACE_BYTES);
            if (length > SETTINGS_BYTES_MAX) {
                route(context.channel());
            } else if (received.readableBytes() >= SETTINGS_AT + length) {
                if (announcesControl(received.slice(SETTINGS_AT, length))) {
                    control.claim(context.channel());
                }
                route(context.channel());
            }
        }

        /** ALPN's protocol names are in clear text. */
        private void routeTls(Channel channel) {
            int length = Math.min(TLS_RECORD_BYTES_MAX, received.getUnsignedShort(TLS_HEADER_BYTES - Short.BYTES));
            if (received.readableBytes() >= TLS_HEADER_BYTES + length) {
                if (received.toString(StandardCharsets.ISO_8859_1).contains(GrpcNet.CONTROL_PROTOCOL)) {
                    control.claim(channel);
                }
                route(channel);
            }
        }

        private void route(Channel channel) {
            routed = true;
            silent.remove(channel);
            timeout.cancel(false);
            channel.config().setAutoRead(false);
            channel.deregister().addListener(done -> {
                if (channel.isOpen()) {
                    listener.fireChannelRead(channel);
                }
            });
        }

        @Override
        public void channelRegistered(ChannelHandlerContext context) {

            if (routed) {
                ChannelPipeline pipeline = context.pipeline().remove(this);
                pipeline.fireChannelRegistered().fireChannelRead(received).fireChannelReadComplete();
                pipeline.channel().config().setAutoRead(true);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            silent.remove(context.channel());
            timeout.cancel(false);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            close(context.channel());
        }
    }

    private static boolean announcesControl(ByteBuf settings) {
        while (settings.isReadable(Http2CodecUtil.SETTING_ENTRY_LENGTH)) {
            char id = settings.readChar();
            if (settings.readInt() == GrpcLimits.CONTROL_WINDOW_BYTES
                    && id == Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE) {
                return true;
            }
        }
        return false;
    }

    private static void close(Channel channel) {
        channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }
}
