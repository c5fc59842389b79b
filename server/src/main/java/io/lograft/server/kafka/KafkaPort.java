package io.lograft.server.kafka;

import io.lograft.base.ErrorCode;
import io.lograft.base.StreamAcceptor;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.kafka.wire.Frame;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.timeout.IdleStateHandler;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Creates the handlers of one port's Kafka connections, and logs why connections were closed. Thread-safe. */
public final class KafkaPort implements Supplier<ChannelHandler> {
    private static final Logger LOG = LogManager.getLogger(KafkaPort.class);
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final StreamAcceptor<Frame, List<ByteBuffer>> frontEnd;
    private final NettyLoops loops;
    private final NodeMemory memory;
    private final long idleMaxMs;
    private final Consumer<String> onRejected;
    private final Map<ErrorCode, Long> nextWarningMs = new ConcurrentHashMap<>();

    /** {@code onRejected} is told of connections that are closed for lack of memory. */
    public KafkaPort(
            StreamAcceptor<Frame, List<ByteBuffer>> frontEnd,
            NettyLoops loops,
            NodeMemory memory,
            long idleMaxMs,
            Consumer<String> onRejected) {
        this.frontEnd = frontEnd;
        this.loops = loops;
        this.memory = memory;
        this.idleMaxMs = idleMaxMs;
        this.onRejected = onRejected;
    }

    @Override
    public ChannelHandler get() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                KafkaChannel handler =
                        new KafkaChannel(channel, loops.current(), memory, frontEnd, KafkaPort.this::onClosed);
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
