package io.lograft.client.grpc;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.lograft.base.Address;
import io.netty.channel.ChannelOption;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;

/**
 * One channel, so one TCP connection, per address and loop, made on first use. A channel is one attempt and one
 * connection: it is dropped when the attempt fails, when the connection ends and when nobody used it for a while. (Kept
 * channels would answer from their last failure while gRPC's own back-off runs, up to two minutes; how soon to try
 * again is for the callers to decide.) Thread-safe.
 */
final class Channels implements AutoCloseable {
    /** Methods written out for the reason that {@link Address} gives. */
    private record Key(Address address, NettyLoop loop) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && loop == key.loop && address.equals(key.address);
        }

        @Override
        public int hashCode() {
            return 31 * address.hashCode() + System.identityHashCode(loop);
        }
    }

    private final NettyLoops loops;
    private final String userAgent;
    private final int windowBytes;
    private final long patienceMsMax;

    private final ChannelSecurity security;
    private final ConcurrentMap<Key, ManagedChannel> open = new ConcurrentHashMap<>();

    /** Of the addresses whose last connection attempt got no response: how long the next one waits, in ms. */
    private final ConcurrentMap<Key, Long> patienceMs = new ConcurrentHashMap<>();

    private volatile boolean closed;

    Channels(NettyLoops loops, String userAgent, int windowBytes, long patienceMsMax, ChannelSecurity security) {
        this.patienceMsMax = patienceMsMax;
        this.security = security;
        this.windowBytes = windowBytes;
        this.loops = loops;
        this.userAgent = userAgent;
    }

    ManagedChannel get(Address address, NettyLoop loop) {
        Key key = new Key(address, loop);
        ManagedChannel channel = open.get(key);
        if (channel == null) {
            channel = open.computeIfAbsent(key, this::connect);
        }
        if (closed) {
            channel.shutdownNow();
        }
        return channel;
    }

    ChannelSecurity security() {
        return security;
    }

    /** How many channels are open. */
    int size() {
        return open.size();
    }

    @Override
    public void close() {
        closed = true;
        open.values().forEach(ManagedChannel::shutdownNow);
        open.clear();
    }

    private ManagedChannel connect(Key key) {
        ManagedChannel channel = security.secure(builder(key.address()))
                .eventLoopGroup(key.loop().netty())
                .channelType(loops.channelType())
                .directExecutor()
                .userAgent(userAgent)
                .disableRetry()
                .disableServiceConfigLookUp()
                .proxyDetector(target -> null)
                .maxTraceEvents(0)
                .maxInboundMessageSize(GrpcLimits.MESSAGE_BYTES_MAX)
                .maxInboundMetadataSize(GrpcLimits.METADATA_BYTES_MAX)
                .flowControlWindow(windowBytes)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, GrpcLimits.CONNECT_TIMEOUT_MS)
                .withOption(ChannelOption.WRITE_BUFFER_WATER_MARK, GrpcLimits.waterMarks())
                .keepAliveTime(GrpcLimits.KEEP_ALIVE_TIME_MS, TimeUnit.MILLISECONDS)
                .keepAliveTimeout(GrpcLimits.KEEP_ALIVE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .idleTimeout(GrpcLimits.IDLE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .build();
        watch(channel, key, ConnectivityState.IDLE);
        return channel;
    }

    /** A literal address needs no resolver, and so no thread. */
    @SuppressWarnings("deprecation") // The other way to name a resolver is a registry of the whole process.
    private static NettyChannelBuilder builder(Address address) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(address.host());
        if (literal == null) {
            HostResolverProvider resolver = new HostResolverProvider(address);
            return NettyChannelBuilder.forTarget(resolver.target()).nameResolverFactory(resolver);
        }
        try {
            return NettyChannelBuilder.forAddress(
                    new InetSocketAddress(InetAddress.getByAddress(literal), address.port()));
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("an address of " + literal.length + " bytes", impossible);
        }
    }

    private void watch(ManagedChannel channel, Key key, ConnectivityState seen) {
        channel.notifyWhenStateChanged(seen, () -> {
            ConnectivityState now = channel.getState(false);
            if (now == ConnectivityState.IDLE || now == ConnectivityState.TRANSIENT_FAILURE) {
                open.remove(key, channel);
                // On its loop: a call that is being begun there fails by the attempt's failure, not by the shutdown.
                key.loop().execute(channel::shutdown);
            } else if (now != ConnectivityState.SHUTDOWN) {
                watch(channel, key, now);
            }
            if (now == ConnectivityState.CONNECTING) {
                long limitMs = patienceMs.getOrDefault(key, GrpcLimits.FIRST_ANSWER_TIMEOUT_MS);
                key.loop().schedule(limitMs, () -> giveUpIfSilent(channel, key, limitMs));
            } else if (now == ConnectivityState.READY) {
                patienceMs.remove(key);
            }
        });
    }

    /**
     * A server that died, or was cut off, between taking the connection and its first word: gRPC would wait for that without end,
     * with all calls to the address, and TCP has nothing to say that could fail. The next attempt waits twice as long, or a server
     * with a long accept queue would only ever get connections that have been given up.
     *
     */
    private void giveUpIfSilent(ManagedChannel channel, Key key, long limitMs) {
        if (channel.getState(false) == ConnectivityState.CONNECTING) {
            patienceMs.put(key, Math.min(2 * limitMs, patienceMsMax));

            open.remove(key, channel);
            channel.shutdownNow();
        }
    }
}
