package io.lograft.client.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.security.ClientSecurity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The dialling side of the network over gRPC. Work for a {@link NettyLoop} is carried by that very loop, so that no
 * byte changes threads; work for another loop is carried by one of the Netty loops and handed over.
 *
 * <p>gRPC gives a caller no way to say why it leaves: after {@link Link#closeWithError} by the caller the server sees
 * {@code UNREACHABLE} (a cancelled call).
 */
public final class GrpcNet implements Net, AutoCloseable {
    /** A control connection offers this by ALPN beside HTTP/2, so that a node can recognize it before the TLS handshake. */
    public static final String CONTROL_PROTOCOL = "lograft-control";

    private static final String HTTP2 = "h2";

    private final NettyLoops loops;
    private final MethodTable methods;
    private final Channels channels;
    private final Metadata headers;

    public GrpcNet(NettyLoops loops, MethodTable methods) {
        this(loops, methods, "lograft");
    }

    /**
     * @param userAgent how this process names itself to servers
     */
    public GrpcNet(NettyLoops loops, MethodTable methods, String userAgent) {
        this(loops, methods, userAgent, ClientSecurity.PLAINTEXT);
    }

    /** With TLS and a login. */
    public GrpcNet(NettyLoops loops, MethodTable methods, String userAgent, ClientSecurity security) {
        this(
                loops,
                methods,
                new Channels(
                        loops,
                        userAgent,
                        GrpcLimits.FLOW_CONTROL_WINDOW_BYTES,
                        GrpcLimits.FIRST_ANSWER_TIMEOUT_MS_MAX,
                        new ChannelSecurity(security, true, List.of(HTTP2))),
                new Metadata());
    }

    private GrpcNet(NettyLoops loops, MethodTable methods, Channels channels, Metadata headers) {
        this.loops = loops;
        this.methods = methods;
        this.channels = channels;
        this.headers = headers;
    }

    /** For a node's heartbeats; see {@link GrpcLimits#CONTROL_WINDOW_BYTES}. */
    public static GrpcNet forControl(NettyLoops loops, MethodTable methods) {
        return forControl(loops, methods, ClientSecurity.PLAINTEXT);
    }

    /** As {@link #forControl(NettyLoops, MethodTable)}, with the node's certificate. */
    public static GrpcNet forControl(NettyLoops loops, MethodTable methods, ClientSecurity security) {
        return ofNode(
                loops,
                methods,
                GrpcLimits.CONTROL_WINDOW_BYTES,
                new ChannelSecurity(security, false, List.of(HTTP2, CONTROL_PROTOCOL)));
    }

    /** For a node's other connections to nodes. */
    public static GrpcNet forNode(NettyLoops loops, MethodTable methods, ClientSecurity security) {
        return ofNode(
                loops,
                methods,
                GrpcLimits.FLOW_CONTROL_WINDOW_BYTES,
                new ChannelSecurity(security, false, List.of(HTTP2)));
    }

    private static GrpcNet ofNode(NettyLoops loops, MethodTable methods, int windowBytes, ChannelSecurity security) {
        return new GrpcNet(
                loops,
                methods,
                new Channels(loops, "lograft", windowBytes, GrpcLimits.FIRST_ANSWER_TIMEOUT_MS, security),
                new Metadata());
    }

    /** This network, over the same connections, telling other nodes on whose behalf they are called. */
    public Net onBehalfOf(String principal) {
        return onBehalfOf(principal, "");
    }

    /** As {@link #onBehalfOf(String)}, with the caller's IP address for ACLs that name hosts; empty for this node's. */
    public Net onBehalfOf(String principal, String host) {
        return onBehalfOf(principal, "", host);
    }

    /** As {@link #onBehalfOf(String, String)}, with the subject of the caller's certificate; empty if it has none. */
    public Net onBehalfOf(String principal, String subject, String host) {
        Metadata named = new Metadata();
        if (!subject.isEmpty()) {
            named.put(Peers.SUBJECT, subject.getBytes(StandardCharsets.UTF_8));
        }
        named.put(Peers.PRINCIPAL, principal.getBytes(StandardCharsets.UTF_8));
        if (!host.isEmpty()) {
            named.put(Peers.HOST, host);
        }
        return new GrpcNet(loops, methods, channels, named);
    }

    /** This network, over the same connections, logging in with this {@code authorization} header. It must have TLS and no login. */
    public Net withAuthorization(String authorization) {
        Metadata login = new Metadata();
        login.put(Peers.AUTHORIZATION, authorization);
        return new GrpcNet(loops, methods, channels, login);
    }

    @Override
    public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
        CallOptions options = CallOptions.DEFAULT.withOnReadyThreshold(GrpcLimits.READY_BYTES);
        ClientLink<Q, P> link = new ClientLink<>(handler, loop);
        MethodDescriptor<Q, P> method = methods.stream(type);
        loop.run(() -> link.start(newCall(peer, loop, method, options)));
        return link;
    }

    @Override
    public <Q, P> void call(
            Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS);
        ClientRequest<Q, P> call = new ClientRequest<>(handler, loop);
        MethodDescriptor<Q, P> method = methods.call(type);
        loop.run(() -> call.start(newCall(peer, loop, method, options), request));
    }

    /** How many connections, or attempts at one, there are. */
    public int connections() {
        return channels.size();
    }

    /** Breaks all connections; what is open learns it. The loops are their owner's to close. */
    @Override
    public void close() {
        channels.close();
    }

    /** A call made while another one is being served must not end with it, as gRPC's contexts would have it. */
    private <Q, P> ClientCall<Q, P> newCall(
            Address peer, EventLoop loop, MethodDescriptor<Q, P> method, CallOptions given) {
        NettyLoop carrier = loop instanceof NettyLoop netty ? netty : loops.carrier(peer);
        CallOptions options = channels.security().login(given, carrier);
        Context previous = Context.ROOT.attach();
        try {
            Channel channel = channels.get(peer, carrier);
            return headers.keys().isEmpty()
                    ? channel.newCall(method, options)
                    : ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers))
                            .newCall(method, options);
        } finally {
            Context.ROOT.detach(previous);
        }
    }
}
