package io.lograft.server.grpc;

import io.lograft.proto.Rpc;
import io.lograft.security.tls.TlsMode;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.AttributeKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A few connections beyond a client port's limits, so that an operator can diagnose a full node and raise the limit. They serve only
 * gRPC's administrative calls and are closed after a short time. Thread-safe.
 */
@NullMarked
final class AdminReserve {
    private static final int CONNECTIONS = 64;
    private static final long GREETING_TIMEOUT_MS = 2_000;
    private static final long LIFETIME_MS = 30_000;
    private static final int TLS_HEADER_BYTES = 5;

    /** The protocol's name with its length, as ALPN lists it in clear text. Kafka's clients do not use ALPN. */
    private static final String ALPN_HTTP2 = "\2h2";

    private static final Set<String> QUERIES = Set.of(
            Rpc.DESCRIBE_CLUSTER.name(),
            Rpc.DESCRIBE_TOPICS.name(),
            Rpc.WATCH_METADATA.name(),
            Rpc.LIST_TRANSACTIONS.name(),
            Rpc.DESCRIBE_PRODUCERS.name());
    private static final AttributeKey<String> REASON = AttributeKey.valueOf(AdminReserve.class, "reason");

    private final Semaphore free = new Semaphore(0);

    /** Until this is called, the reserve admits nothing. */
    void open() {
        free.release(CONNECTIONS);
    }

    /** Takes a connection that the port refuses for this reason, unless the reserve is used up. */
    boolean admit(Channel accepted, String reason) {
        if (!free.tryAcquire()) {
            return false;
        }
        accepted.attr(REASON).set(reason);
        accepted.closeFuture().addListener(closed -> free.release());
        accepted.pipeline().addLast(new Greeting());
        return true;
    }

    static boolean holds(Channel channel) {
        return channel.hasAttr(REASON);
    }

    /** Why the connection may not make this call; null if it may. */
    static @Nullable String refusal(Channel channel, String method) {
        return !holds(channel) || method.startsWith("lograft.v1.AdminService/") || QUERIES.contains(method)
                ? null
                : channel.attr(REASON).get() + "; retry later";
    }

    static void close(Channel channel) {
        channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    /** Closes the connection, before any TLS handshake, unless its first bytes announce HTTP/2. */
    private static final class Greeting extends ByteToMessageDecoder {
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            Future<?> timeout = context.executor()
                    .schedule(
                            () -> {
                                if (!context.isRemoved()) {
                                    close(context.channel());
                                }
                            },
                            GREETING_TIMEOUT_MS,
                            TimeUnit.MILLISECONDS);
            Future<?> end =
                    context.executor().schedule(() -> close(context.channel()), LIFETIME_MS, TimeUnit.MILLISECONDS);
            context.channel().closeFuture().addListener(closed -> {
                timeout.cancel(false);
                end.cancel(false);
            });
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < TLS_HEADER_BYTES) {
                return;
            }
            boolean tls = TlsMode.startsHandshake(in.getByte(in.readerIndex()));
            if (tls
                    && in.readableBytes()
                            < TLS_HEADER_BYTES
                                    + in.getUnsignedShort(in.readerIndex() + TLS_HEADER_BYTES - Short.BYTES)) {
                return;
            }
            String bytes = in.toString(StandardCharsets.ISO_8859_1);
            if (tls ? bytes.contains(ALPN_HTTP2) : bytes.startsWith("PRI ")) {
                context.pipeline().remove(this);
            } else {
                in.skipBytes(in.readableBytes());
                close(context.channel());
            }
        }
    }
}
