package io.lograft.server.grpc;

import io.grpc.BindableService;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.InsecureServerCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.netty.NettyServerBuilder;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallType;
import io.lograft.base.NetServer;
import io.lograft.base.StreamAcceptor;
import io.lograft.base.StreamType;
import io.lograft.client.grpc.GrpcCalls;
import io.lograft.client.grpc.GrpcLimits;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.client.grpc.GrpcStreams;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.client.grpc.Peers;
import io.lograft.server.security.PortTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * One listening port over gRPC, whose connections live on the node's data loops: every callback comes on the loop of its
 * connection. Registered, then started, then stopped, by one thread.
 */
public final class GrpcServer implements NetServer {
    private static final int HANDSHAKE_TIMEOUT_S = 10;
    private static final int KEEP_ALIVE_PERMITTED_S = 5;
    private static final int KEEP_ALIVE_TIME_S = 30;
    /** A client may give up all its calls at once, and once more after it has made them anew; an attack takes thousands. */
    private static final int RESETS_PER_CALL = 2;

    private static final int RESETS_WINDOW_S = 30;
    private static final int ACCEPTS_PER_POLL = 16;

    private final PortName name;
    private final InetSocketAddress address;
    private final NettyLoops loops;
    private final Optional<NettyLoops> control;
    private final MethodTable methods;
    private final AdminReserve reserve;
    private final ConnectionGate gate;
    private final MemoryGate memory;
    private final PortLimits limits;
    private final Peers peers;

    private final Map<String, List<ServerMethodDefinition<?, ?>>> served = new TreeMap<>();
    private final List<BindableService> others = new ArrayList<>();
    private final ChannelGroup otherChannels;
    private Function<Channel, ChannelHandler> otherProtocol;
    private Routing routing;
    private PortGuard guard;
    private Server server;
    private int port;

    public GrpcServer(
            PortName name, InetSocketAddress address, PortLimits limits, NettyLoops loops, MethodTable methods) {
        this(name, address, limits, loops, methods, Optional.empty());
    }

    /** @param control for the node port, the thread of other nodes' control connections */
    public GrpcServer(
            PortName name,
            InetSocketAddress address,
            PortLimits limits,
            NettyLoops loops,
            MethodTable methods,
            Optional<NettyLoops> control) {
        this.name = name;
        this.control = control;
        this.peers = control.isPresent() ? Peers.NODES : Peers.AS_CONNECTED;
        this.address = address;
        this.loops = control.map(loops::and).orElse(loops);
        this.methods = methods;
        this.otherChannels = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);
        this.limits = limits;
        this.reserve = new AdminReserve();
        this.gate = new ConnectionGate(name.title(), limits, reserve);
        this.memory = new MemoryGate(limits.memory(), peers, this.loops, limits.messageBytesMax(), reserve);
    }

    private GrpcServer(PortName name, InetSocketAddress address, GrpcServer first) {
        this.name = name;
        this.address = address;
        this.otherChannels = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);
        this.control = first.control;
        this.peers = first.peers;
        this.loops = first.loops;
        this.methods = first.methods;
        this.limits = first.limits;
        this.reserve = first.reserve;
        this.gate = first.gate;
        this.memory = first.memory;
    }

    /** Another port that shares this one's connection limits and counters. */
    public GrpcServer sibling(PortName siblingName, InetSocketAddress siblingAddress) {
        return new GrpcServer(siblingName, siblingAddress, this);
    }

    @Override
    public <Q, P> void serve(StreamType<Q, P> type, StreamAcceptor<Q, P> acceptor) {
        add(methods.stream(type), new GrpcStreams<>(loops, acceptor, peers));
    }

    @Override
    public <Q, P> void serve(CallType<Q, P> type, CallAcceptor<Q, P> acceptor) {
        GrpcCalls<Q, P> direct = new GrpcCalls<>(loops, acceptor, peers);
        if (routing == null) {
            add(methods.call(type), direct);
            return;
        }
        GrpcCalls<Q, P> routed = new GrpcCalls<>(loops, routing.route(type, acceptor), peers);
        add(
                methods.call(type),
                (call, headers) -> GrpcStatus.isInBand(headers)
                        ? direct.startCall(call, headers)
                        : new StubCall<>(call).start(routed, headers));
    }

    /** Extends a call that this node serves for its own groups and partitions to those of the whole cluster. */
    public interface Routing {
        <Q, P> CallAcceptor<Q, P> route(CallType<Q, P> type, CallAcceptor<Q, P> local);
    }

    /** Follows gRPC's conventions for generated stubs: statuses with details, gzip and trace context. Before any call is registered. */
    public void serveStubs(Routing throughAnyNode) {
        routing = throughAnyNode;
    }

    /** Serves gRPC's own services (health, reflection) as they are; their handlers must not block either. */
    public void serve(BindableService service) {
        others.add(service);
    }

    /** Gives connections that are not HTTP/2 to handlers from this factory, which is called on the connection's loop. */
    public void serveOtherProtocol(Supplier<ChannelHandler> handlers) {
        otherProtocol = channel -> {
            otherChannels.add(channel);
            return handlers.get();
        };
    }

    /** Turns on TLS, and lets only the callers in that the guard admits. */
    public void secure(PortGuard portGuard) {
        guard = portGuard;
        memory.chargeForTls();
    }

    /** Counts and logs a connection of the other protocol that was ended for lack of memory. On its loop. */
    public void onRejected(String what) {
        memory.rejected(what);
    }

    private <Q, P> void add(MethodDescriptor<Q, P> method, ServerCallHandler<Q, P> handler) {
        served.computeIfAbsent(method.getServiceName(), service -> new ArrayList<>())
                .add(
                        peers == Peers.AS_CONNECTED
                                ? CountedMessages.serve(method, handler)
                                : ServerMethodDefinition.create(method, handler));
    }

    /** Begins to listen. */
    public void start() throws PortUnavailableException {
        ServerCredentials credentials = otherProtocol == null && guard == null
                ? InsecureServerCredentials.create()
                : ProtocolSwitch.credentials(otherProtocol, guard, loops);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address, credentials)
                .bossEventLoopGroup(control.orElse(loops).group())
                .workerEventLoopGroup(loops.group())
                .channelFactory(gatedChannels())
                .directExecutor()
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
                .flowControlWindow(RequestFlow.INITIAL_WINDOW_BYTES)
                .withChildOption(ChannelOption.WRITE_BUFFER_WATER_MARK, GrpcLimits.waterMarks())
                .maxInboundMessageSize(limits.messageBytesMax())
                .maxInboundMetadataSize(GrpcLimits.METADATA_BYTES_MAX)
                .maxConcurrentCallsPerConnection(limits.callsPerConnectionMax())
                .maxRstFramesPerWindow(RESETS_PER_CALL * limits.callsPerConnectionMax(), RESETS_WINDOW_S)
                .handshakeTimeout(guard == null ? HANDSHAKE_TIMEOUT_S : PortTls.HANDSHAKE_TIMEOUT_S, TimeUnit.SECONDS)
                .maxConnectionIdle(limits.connectionIdleMaxMs(), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(KEEP_ALIVE_PERMITTED_S, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(KEEP_ALIVE_TIME_S, TimeUnit.SECONDS);
        intercept(builder);
        served.values().forEach(ofService -> builder.addService(definition(ofService)));
        others.forEach(builder::addService);
        try {
            server = builder.build().start();
            port = server.getPort();
        } catch (IOException refused) {
            throw new PortUnavailableException(name.option(), address.getHostString(), address.getPort(), refused);
        }
    }

    /** The last one runs first. The memory gate must see a call while its headers are read, and a login can take longer. */
    private void intercept(NettyServerBuilder builder) {
        if (routing != null) {
            builder.intercept(new TraceMetadata());
        }
        if (guard != null) {
            builder.intercept(ProtocolSwitch.GUARDS);
        }
        builder.intercept(memory);
        if (routing != null) {
            GzipResponses gzip = new GzipResponses();
            builder.decompressorRegistry(DecompressorRegistry.getDefaultInstance())
                    .compressorRegistry(gzip.registry())
                    .intercept(gzip)
                    .intercept(new StatusDetails());
        }
    }

    private ChannelFactory<ServerChannel> gatedChannels() {
        ChannelFactory<ServerChannel> plain = new ReflectiveChannelFactory<>(loops.serverChannelType());
        return () -> {
            ServerChannel channel = plain.newChannel();
            control.ifPresent(thread -> channel.pipeline().addFirst(new ControlRouter(thread)));
            channel.pipeline().addFirst(gate, memory);
            if (control.isEmpty()) {
                channel.pipeline().addFirst(new AbandonedConnections());
                // With epoll, Netty otherwise accepts one connection per poll: a few per second on a busy loop.
                channel.config()
                        .setRecvByteBufAllocator(new ServerChannelRecvByteBufAllocator()
                                .respectMaybeMoreData(false)
                                .maxMessagesPerRead(ACCEPTS_PER_POLL));
            }
            return channel;
        };
    }

    /** A service of the methods served here, with its descriptor for reflection. */
    private static ServerServiceDefinition definition(List<ServerMethodDefinition<?, ?>> ofService) {
        MethodDescriptor<?, ?> any = ofService.get(0).getMethodDescriptor();
        ServiceDescriptor.Builder descriptor =
                ServiceDescriptor.newBuilder(any.getServiceName()).setSchemaDescriptor(any.getSchemaDescriptor());
        ofService.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
        ofService.forEach(service::addMethod);
        return service.build();
    }

    /** The port listened on, once started. */
    public int port() {
        return port;
    }

    /** Other limits for connections that come from now on. */
    public void limitConnections(int max, int perIpMax) {
        gate.limitTo(max, perIpMax);
    }

    /** Replaces the limit per address for one host. Resolves its name. */
    public void limitHost(String host, int max) {
        gate.limitHost(host, max);
    }

    /** Refuses connections beyond this number of file descriptors. */
    public void limitDescriptors(IntSupplier available) {
        gate.limitDescriptors(available);
    }

    /** Keeps a few connections beyond the limits for administrative calls. */
    public void reserveForAdmins() {
        reserve.open();
    }

    /** The connections that were refused at this limit. */
    public long refusals(ConnectionLimit limit) {
        return limit == ConnectionLimit.MEMORY ? memory.refusedConnections() : gate.refusals(limit);
    }

    /** Connections open now. */
    public int connections() {
        return gate.open();
    }

    /** The connections and calls that were refused or ended for lack of memory. */
    public long memoryRejections() {
        return memory.rejections();
    }

    /** Takes no more connections and calls, and waits up to a limit for the open ones, which it then ends. */
    public void stop(long drainMs) throws InterruptedException {
        if (server == null) {
            return;
        }
        server.shutdown();
        otherChannels.close();
        if (!server.awaitTermination(drainMs, TimeUnit.MILLISECONDS)) {
            server.shutdownNow();
        }
    }
}
