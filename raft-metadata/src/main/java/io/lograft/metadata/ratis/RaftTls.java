package io.lograft.metadata.ratis;

import io.lograft.security.tls.NodeTls;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsMode;
import java.util.List;
import java.util.Objects;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.ProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** TLS between voters. Ratis has no port that takes both TLS and plaintext, which a rolling change needs, so this one looks at the first byte. */
@NullMarked
final class RaftTls implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final Logger LOG = LogManager.getLogger(RaftTls.class);

    private final NodeTls node;
    private final InternalProtocolNegotiator.ProtocolNegotiator plaintext =
            InternalProtocolNegotiators.serverPlaintext();
    private final InternalProtocolNegotiator.ProtocolNegotiator encrypted;

    RaftTls(NodeTls node) {
        this.node = node;
        this.encrypted = InternalProtocolNegotiators.serverTls(new JdkSslContext(
                node.tls().context(),
                false,
                node.tls().cipherSuites(),
                IdentityCipherSuiteFilter.INSTANCE,
                new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        "h2"),
                ClientAuth.REQUIRE,
                Tls.PROTOCOLS.toArray(String[]::new),
                false));
    }

    /** Makes Ratis dial with TLS, if the mode says so. */
    static void configureDialling(NodeTls node, Parameters parameters) {
        if (node.mode() != TlsMode.ACCEPT) {
            GrpcConfigKeys.Server.setTlsConf(
                    parameters,
                    GrpcTlsConfig.newBuilder()
                            .setKeyManager(node.tls().keyManager())
                            .setTrustManager(node.tls().trustManager())
                            .setMutualTls(true)
                            .setSslProvider(SslProvider.JDK)
                            .setProtocols(Tls.PROTOCOLS)
                            .build());
        }
    }

    void install(NettyServerBuilder server) {
        server.protocolNegotiator(this);
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.cached(node.mode() == TlsMode.ACCEPT ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ByteToMessageDecoder() {
            private @Nullable Object negotiation;

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
                if (event instanceof ProtocolNegotiationEvent) {
                    negotiation = event;
                } else {
                    super.userEventTriggered(context, event);
                }
            }

            @Override
            protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
                boolean tls = TlsMode.startsHandshake(in.getByte(in.readerIndex()));
                context.pipeline().addAfter(context.name(), null, (tls ? encrypted : plaintext).newHandler(grpc));
                context.fireUserEventTriggered(Objects.requireNonNull(negotiation));
                if (tls) {
                    closeWhenDistrusted(context.channel());
                }
                context.pipeline().remove(this);
            }
        };
    }

    private void closeWhenDistrusted(Channel channel) {
        ChannelHandlerContext socket = channel.pipeline().context(SslHandler.class);
        SslHandler handler = (SslHandler) socket.handler();
        var unused = handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                Runnable forget = node.tls().watchClient(handler.engine().getSession(), why -> {
                    LOG.warn("The Raft port closed a connection from {}: {}", channel.remoteAddress(), why);
                    var unusedClose = socket.close();
                });
                var unusedListener = channel.closeFuture().addListener(closed -> forget.run());
            }
        });
    }

    @Override
    public void close() {
        plaintext.close();
        encrypted.close();
    }
}
