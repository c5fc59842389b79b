package io.lograft.security.tls;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** One side's TLS configuration. Its files can be reloaded, which ends the resumption of earlier sessions. Thread-safe. */
public final class Tls {
    public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    private final TlsFiles files;
    private final Consumer<KeyMaterial> check;
    private final OwnKeys keys;
    private final PeerTrust trust;
    private final ConnectedClients clients;
    private final SSLContext context;

    private Tls(TlsFiles files, Consumer<KeyMaterial> check, OwnKeys keys, PeerTrust trust, ConnectedClients clients) {
        this.files = files;
        this.check = check;
        this.keys = keys;
        this.trust = trust;
        this.clients = clients;
        this.context = RenewedContext.of(keys, true, trust);
    }

    /**
     * Reads the files.
     *
     * @throws LograftException {@link ErrorCode#INVALID_CONFIG} if one cannot be used, or the own certificate has expired
     */
    public static Tls load(TlsFiles files) {
        return load(files, material -> {});
    }

    /** As {@link #load(TlsFiles)}. {@code check} sees each version first, and throws a {@link LograftException} to refuse it. */
    public static Tls load(TlsFiles files, Consumer<KeyMaterial> check) {
        OwnKeys keys = new OwnKeys(parse(files, KeyMaterial.Contents.read(files), check));
        String ca = files.ca() == null ? "the JDK's trust store" : files.ca().toString();
        return new Tls(
                files, check, keys, new PeerTrust(keys::current, ca, true, null), new ConnectedClients(keys::current));
    }

    private static KeyMaterial parse(TlsFiles files, KeyMaterial.Contents contents, Consumer<KeyMaterial> check) {
        KeyMaterial material = new KeyMaterial(files, contents);
        material.chain().stream()
                .findFirst()
                .flatMap(own -> Certificates.outsideValidity(own, Instant.now()))
                .ifPresent(why -> {
                    throw new LograftException(ErrorCode.INVALID_CONFIG, files.certificate() + ": " + why);
                });
        check.accept(material);
        return material;
    }

    /** A view that accepts only nodes as peers. It shares this object's files and reloads. */
    public Tls requiring(NodeSubject subject) {
        return new Tls(files, check, keys, trust.requiring(subject), clients);
    }

    /** A view that accepts a trusted certificate for any host. Whoever holds one can then pose as the server. */
    public Tls withoutHostVerification() {
        return new Tls(files, check, keys, trust.withoutHostVerification(), clients);
    }

    /**
     * Reads the files again, and returns whether they had changed.
     *
     * @throws LograftException if the new contents cannot be used; the previous ones stay in use
     */
    public boolean reload() {
        KeyMaterial.Contents contents = KeyMaterial.Contents.read(files);
        if (contents.equals(keys.current().contents())) {
            return false;
        }
        List<X509Certificate> trustedBefore = keys.current().trusted();
        keys.replace(parse(files, contents, check));
        if (!keys.current().trusted().containsAll(trustedBefore)) {
            clients.checkAll();
        }
        return true;
    }

    /**
     * Checks the certificate of an accepted connection now, and again whenever a reload removes a CA. {@code onDistrusted} gets the
     * reason, at most once and on any thread. Returns what to run when the connection has closed.
     */
    public Runnable watchClient(SSLSession session, Consumer<String> onDistrusted) {
        List<X509Certificate> chain = Certificates.chainOfPeer(session);
        return chain.isEmpty() ? () -> {} : clients.add(chain, onDistrusted);
    }

    /**
     * A new context that takes any client certificate whose key the client holds. It is for a server that has the cluster verify the
     * certificate at each request.
     */
    public SSLContext contextWithUnverifiedClients() {
        return RenewedContext.of(keys, true, new UnverifiedClients(trust));
    }

    /** A new context with the same trust, which never presents the own certificate. */
    public SSLContext anonymousContext() {
        return RenewedContext.of(keys, false, trust);
    }

    public KeyMaterial material() {
        return keys.current();
    }

    public SSLContext context() {
        return context;
    }

    public X509ExtendedKeyManager keyManager() {
        return keys;
    }

    public X509ExtendedTrustManager trustManager() {
        return trust;
    }

    /** The JDK's default cipher suites that have forward secrecy and authenticated encryption. */
    public List<String> cipherSuites() {
        return Arrays.stream(context.getDefaultSSLParameters().getCipherSuites())
                .filter(suite -> suite.matches("TLS_(AES|CHACHA20|ECDHE_.*_(GCM|POLY1305))_.*"))
                .toList();
    }
}
