package io.lograft.client.grpc;

import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.lograft.base.LograftException;
import io.lograft.security.ClientSecurity;
import io.lograft.security.Credentials;
import io.lograft.security.KerberosCredentials;
import io.lograft.security.tls.Tls;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Applies a {@link ClientSecurity} to channels and calls. Thread-safe. */
@NullMarked
final class ChannelSecurity {
    private static final Logger LOG = LogManager.getLogger(ChannelSecurity.class);

    private final ClientSecurity security;
    private final @Nullable SslContext context;
    private final boolean reloads;
    private final @Nullable KerberosCalls kerberos;
    private volatile String lastProblem = "";

    /** {@code reloads} is false on a node, which reloads its files itself. {@code protocols} are offered by ALPN. */
    ChannelSecurity(ClientSecurity security, boolean reloads, List<String> protocols) {
        Tls tls = security.tls();
        this.security = security;
        this.reloads = reloads;
        this.kerberos =
                security.credentials() instanceof KerberosCredentials tickets ? new KerberosCalls(tickets) : null;
        this.context = tls == null
                ? null
                : new JdkSslContext(
                        tls.context(),
                        true,
                        tls.cipherSuites(),
                        IdentityCipherSuiteFilter.INSTANCE,
                        new ApplicationProtocolConfig(
                                ApplicationProtocolConfig.Protocol.ALPN,
                                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                                protocols),
                        ClientAuth.NONE,
                        Tls.PROTOCOLS.toArray(String[]::new),
                        false);
    }

    NettyChannelBuilder secure(NettyChannelBuilder channel) {
        Tls tls = security.tls();
        if (tls == null || context == null) {
            return channel.usePlaintext();
        }
        if (reloads) {
            reload(tls);
        }
        return channel.useTransportSecurity().sslContext(context);
    }

    private void reload(Tls tls) {
        try {
            tls.reload();
        } catch (LograftException unusable) {
            String problem = String.valueOf(unusable.getMessage());
            if (!problem.equals(lastProblem)) {
                lastProblem = problem;
                LOG.warn("The previous TLS files stay in use: {}", problem);
            }
        }
    }

    CallOptions login(CallOptions options, Executor loop) {
        if (kerberos != null) {
            return kerberos.login(options, loop);
        }
        Credentials credentials = security.credentials();
        return credentials == null
                ? options
                : options.withCallCredentials(new CallCredentials() {
                    @Override
                    public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
                        Metadata headers = new Metadata();
                        try {
                            headers.put(Peers.AUTHORIZATION, credentials.authorization());
                        } catch (RuntimeException failed) {
                            applier.fail(Status.UNAVAILABLE
                                    .withDescription("the application gave no credentials")
                                    .withCause(failed));
                            return;
                        }
                        applier.apply(headers);
                    }
                });
    }
}
