package io.lograft.connect.security;

import io.lograft.security.tls.Tls;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Hands a TLS context to Kafka's REST server and to its client for other workers. They can be given only a key store, which they
 * never reload and which cannot be PEM, or the name of a provider.
 */
final class TlsProvider extends Provider {
    static final String NAME = "Lograft";

    private static final long serialVersionUID = 1L;

    private final transient Tls tls;

    TlsProvider(SSLContext context, Tls tls) {
        super(NAME, "1", "the worker's certificate");
        this.tls = tls;
        putService(new Provider.Service(this, "SSLContext", "TLS", FixedContext.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object unused) {
                return new FixedContext(context);
            }
        });
    }

    /** Whether a caller is a worker like this one: it has a trusted server certificate with the same subject. */
    static boolean isWorker(List<X509Certificate> chain) {
        if (chain.isEmpty() || !(Security.getProvider(NAME) instanceof TlsProvider installed)) {
            return false;
        }
        try {
            installed.tls.trustManager().checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        } catch (CertificateException untrusted) {
            return false;
        }
        return chain.get(0)
                .getSubjectX500Principal()
                .equals(installed.tls.material().chain().get(0).getSubjectX500Principal());
    }

    private static final class FixedContext extends SSLContextSpi {
        private final SSLContext context;

        FixedContext(SSLContext context) {
            this.context = context;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            // The context has its keys already.
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return context.getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return context.getServerSocketFactory();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return context.createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return context.createSSLEngine(host, port);
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return context.getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return context.getClientSessionContext();
        }
    }
}
