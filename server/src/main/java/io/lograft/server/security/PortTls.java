package io.lograft.server.security;

import io.lograft.base.Clock;
import io.lograft.broker.login.Transport;
import io.lograft.security.tls.CertificateNames;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.ThrottledWarning;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsErrors;
import io.lograft.security.tls.TlsMode;
import io.lograft.server.options.PortLogins;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/** TLS on one port. It looks at a connection's first byte, so that it can take plaintext too, or tell a plaintext client why not. Thread-safe. */
public final class PortTls {
    /** All clients of a node connect at once after its restart, and the last waits for the handshakes of the others. */
    public static final int HANDSHAKE_TIMEOUT_S = 60;

    private static final Logger LOG = LogManager.getLogger(PortTls.class);
    private static final String GRPC = "h2";

    /** What a port serves. */
    enum Kind {
        CLIENTS,
        NODES,
        HTTP
    }

    /** What a port takes from its callers. {@code proxied} says that plaintext comes from a proxy that has ended TLS. */
    record Callers(boolean mayUsePlaintext, boolean proxied, PortLogins logins, CertificateNames names) {}

    private static final AttributeKey<Callers> CALLERS = AttributeKey.valueOf(PortTls.class, "callers");

    private final String name;
    private final Kind kind;
    private final Tls tls;
    private final String[] cipherSuites;
    private final Callers callers;
    private final Executor handshakes;
    private final Clock clock;
    private final ThrottledWarning warning;
    private final LongAdder failures;

    PortTls(String name, Kind kind, Tls tls, Callers callers, Executor handshakes, Clock clock, LongAdder failures) {
        this.name = name;
        this.kind = kind;
        this.tls = tls;
        this.cipherSuites = tls.cipherSuites().toArray(String[]::new);
        this.callers = callers;
        this.handshakes = handshakes;
        this.clock = clock;
        this.warning = new ThrottledWarning(LOG, clock);
        this.failures = failures;
    }

    /** The first handler of a new connection. The handlers behind it see decrypted bytes. */
    public ChannelHandler newHandler() {
        return new ByteToMessageDecoder() {
            @Override
            protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
                context.channel().attr(CALLERS).set(callers);
                if (TlsMode.startsHandshake(in.getByte(in.readerIndex()))) {
                    context.pipeline().addAfter(context.name(), null, encrypt(context.channel()));
                } else if (!callers.mayUsePlaintext()) {
                    refused(
                            context.channel(),
                            "it is plaintext, and the port requires TLS; configure the client for TLS");
                }
                context.pipeline().remove(this);
            }
        };
    }

    private SslHandler encrypt(Channel channel) {
        SSLEngine engine = tls.context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(Tls.PROTOCOLS.toArray(String[]::new));
        engine.setEnabledCipherSuites(cipherSuites);
        if (callers.logins().clientAuth() == PortLogins.ClientAuth.REQUIRED) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(callers.logins().clientAuth() == PortLogins.ClientAuth.REQUESTED);
        }
        // Kafka's clients offer no protocol. An empty choice continues without one.
        engine.setHandshakeApplicationProtocolSelector(
                (own, offered) -> kind != Kind.HTTP && offered.contains(GRPC) ? GRPC : "");
        AtomicBoolean begun = new AtomicBoolean();
        SslHandler handler = new SslHandler(engine, step -> runHandshakeStep(channel, step, begun.getAndSet(true))) {
            /** Kafka's clients would take an alert during the handshake for a final refusal. */
            @Override
            public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
                if (handshakeFuture().isDone()) {
                    super.close(context, promise);
                } else {
                    var unused = context.close(promise);
                }
            }
        };
        handler.setHandshakeTimeout(HANDSHAKE_TIMEOUT_S, TimeUnit.SECONDS);
        var unused = handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                closeAtExpiry(channel, Certificates.ofPeer(engine.getSession()));
                closeWhenDistrusted(channel, engine.getSession());
            } else {
                TlsErrors.explain(done.cause()).ifPresent(why -> refused(channel, why));
            }
        });
        return handler;
    }

    /**
     * Handshakes that have begun go first; otherwise none of a crowd would finish before the last had begun. Under overload a
     * connection is closed without an alert, so that its client retries.
     */
    private void runHandshakeStep(Channel channel, Runnable step, boolean begun) {
        Runnable task = () -> {
            if (channel.isActive()) {
                step.run();
            }
        };
        try {
            handshakes.execute(begun ? new BoundedWorkers.Continuation(task) : task);
        } catch (RejectedExecutionException full) {
            refused(channel, "too many handshakes are waiting; the client can retry");
            channel.eventLoop().execute(() -> drop(channel));
        }
    }

    private void closeWhenDistrusted(Channel channel, SSLSession session) {
        Runnable forget = tls.watchClient(session, why -> {
            refused(channel, why);
            drop(channel);
        });
        var unused = channel.closeFuture().addListener(closed -> forget.run());
    }

    /** Closes the socket past all handlers, which would first finish the open calls. */
    private static void drop(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            var unused = first.close();
        }
    }

    /** Nodes keep their connections: losing them all at once would be a failover. */
    private void closeAtExpiry(Channel channel, @Nullable X509Certificate peer) {
        if (peer != null && kind != Kind.NODES) {
            long leftMs = Certificates.expiry(peer).toEpochMilli() - clock.wallMs();
            Future<?> timer = channel.eventLoop().schedule(() -> drop(channel), leftMs, TimeUnit.MILLISECONDS);
            var unused = channel.closeFuture().addListener(closed -> timer.cancel(false));
        }
    }

    private void refused(Channel channel, String why) {
        failures.increment();
        warning.warn("The " + name + " refused a connection from " + channel.remoteAddress() + ": " + why);
    }

    /** Once the handshake is over; null for plaintext. */
    public static @Nullable SSLSession session(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        return handler == null ? null : handler.engine().getSession();
    }

    /** Once the connection's first decrypted bytes have arrived. */
    public static Transport transport(Channel channel) {
        Callers callers = channel.attr(CALLERS).get();
        if (callers == null) {
            return Transport.plaintext(String.valueOf(channel.remoteAddress()));
        }
        SSLSession session = session(channel);
        X509Certificate peer = session == null ? null : Certificates.ofPeer(session);
        PortLogins logins = callers.logins();
        return new Transport(
                String.valueOf(channel.remoteAddress()),
                session != null || callers.proxied(),
                peer == null || !logins.certificateLogsIn()
                        ? null
                        : callers.names().of(peer),
                peer == null ? logins.mechanismsWithoutCertificate() : logins.mechanisms(),
                logins.anonymous());
    }

    /** Why the port does not serve this connection; null if it does. */
    public @Nullable String refusal(Transport transport) {
        return transport.encrypted() || callers.mayUsePlaintext()
                ? null
                : "the " + name
                        + " requires TLS, and this connection is plaintext; connect with TLS and the cluster's CA certificate";
    }
}
