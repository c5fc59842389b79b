package io.lograft.security.tls;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context that forgets its sessions when its files change. A resumed session skips the certificate checks, and the JDK resumes
 * from a ticket for as long as it has the ticket's key, whatever the session timeout. Only a new context has new keys. Thread-safe.
 */
final class RenewedContext extends SSLContextSpi {
    private static final int SESSION_TIMEOUT_S = 60;
    private static final int SESSIONS_MAX = 1_000;

    private final OwnKeys versions;
    private final KeyManager[] keys;
    private final TrustManager trust;
    private long version;
    private SSLContext context;

    private RenewedContext(OwnKeys versions, KeyManager[] keys, TrustManager trust) {
        this.versions = versions;
        this.keys = keys;
        this.trust = trust;
        this.version = versions.version();
        this.context = create(keys, trust);
    }

    /** Without {@code presentsCertificate}, this side stays anonymous. */
    static SSLContext of(OwnKeys own, boolean presentsCertificate, TrustManager trust) {
        RenewedContext renewed =
                new RenewedContext(own, presentsCertificate ? new KeyManager[] {own} : new KeyManager[0], trust);
        return new SSLContext(renewed, renewed.current().getProvider(), "TLS") {};
    }

    private static SSLContext create(KeyManager[] keys, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {trust}, null);
            for (var sessions : List.of(context.getServerSessionContext(), context.getClientSessionContext())) {
                sessions.setSessionTimeout(SESSION_TIMEOUT_S);
                sessions.setSessionCacheSize(SESSIONS_MAX);
            }
            return context;
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException("the JDK has no TLS", unsupported);
        }
    }

    private synchronized SSLContext current() {
        long newest = versions.version();
        if (version != newest) {
            version = newest;
            context = create(keys, trust);
        }
        return context;
    }

    @Override
    protected void engineInit(KeyManager[] otherKeys, TrustManager[] otherTrust, SecureRandom random) {
        throw new UnsupportedOperationException("the context takes its keys from its files");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return current().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return current().getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return current().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return current().createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return current().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return current().getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return current().getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
        return current().getSupportedSSLParameters();
    }
}
