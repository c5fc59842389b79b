package io.lograft.server.kafka;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.kafka.KafkaFrontEnd;
import io.lograft.server.security.PortTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of one port's Kafka connections, and logs why connections were closed. Thread-safe. */
public final class KafkaPort implements Supplier<ChannelHandler> {
    private static final Logger LOG = LogManager.getLogger(KafkaPort.class);
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final KafkaFrontEnd frontEnd;
    private @Nullable PortTls tls;
    private @Nullable Logins logins;
    private final NettyLoops loops;
    private final NodeMemory memory;
    private final long idleMaxMs;
    private final Consumer<String> onRejected;
    private final Map<ErrorCode, Long> nextWarningMs = new ConcurrentHashMap<>();

    /** {@code onRejected} is told of connections that are closed for lack of memory. */
    public KafkaPort(
            KafkaFrontEnd frontEnd, NettyLoops loops, NodeMemory memory, long idleMaxMs, Consumer<String> onRejected) {
        this.frontEnd = frontEnd;
        this.loops = loops;
        this.memory = memory;
        this.idleMaxMs = idleMaxMs;
        this.onRejected = onRejected;
    }

    /** Makes clients log in. Before the port starts. */
    public void secure(PortTls portTls, Logins nodeLogins) {
        tls = portTls;
        logins = nodeLogins;
    }

    @Override
    public ChannelHandler get() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                Transport transport = PortTls.transport(channel);
                if (tls != null && tls.refusal(transport) != null) {
                    // The protocol has no way to say why. The port has logged it.
                    channel.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
                    return;
                }
                EventLoop loop = loops.current();
                KafkaChannel handler = new KafkaChannel(
                        channel,
                        loop,
                        memory,
                        transport,
                        link -> frontEnd.accept(link, transport, logins, loop),
                        KafkaPort.this::onClosed);
                channel.pipeline().addLast(new IdleStateHandler(0, 0, idleMaxMs, TimeUnit.MILLISECONDS), handler);
            }
        };
    }

    /** The protocol cannot tell the client why, so the log does. */
    private void onClosed(ErrorCode code, String what) {
        long nowMs = loops.current().clock().monotonicMs();
        if (code == ErrorCode.THROTTLED) {
            onRejected.accept(what);
        } else if (code != ErrorCode.NONE
                && code != ErrorCode.NOT_READY
                && nowMs >= nextWarningMs.getOrDefault(code, Long.MIN_VALUE)) {
            nextWarningMs.put(code, nowMs + WARNING_INTERVAL_MS);
            LOG.warn("Closed {}. This is logged once a minute.", what);
        } else {
            LOG.debug("Closed {}.", what);
        }
    }
}
