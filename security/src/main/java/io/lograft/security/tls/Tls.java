package io.lograft.security.tls;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** One side's TLS configuration. Its files can be reloaded, which affects later handshakes only. Thread-safe. */
public final class Tls {
    public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    /** A resumed session skips the certificate checks, so this is how long a removed CA can still be accepted. */
    private static final int SESSION_TIMEOUT_S = 60;

    private static final int SESSIONS_MAX = 1_000;

    private final TlsFiles files;
    private final Consumer<KeyMaterial> check;
    private final OwnKeys keys;
    private final PeerTrust trust;
    private final SSLContext context;

    private Tls(TlsFiles files, Consumer<KeyMaterial> check, OwnKeys keys, PeerTrust trust) {
        this.files = files;
        this.check = check;
        this.keys = keys;
        this.trust = trust;
        try {
            this.context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException("the JDK has no TLS", unsupported);
        }
        for (var sessions : List.of(context.getServerSessionContext(), context.getClientSessionContext())) {
            sessions.setSessionTimeout(SESSION_TIMEOUT_S);
            sessions.setSessionCacheSize(SESSIONS_MAX);
        }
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
        return new Tls(files, check, keys, new PeerTrust(keys::current, ca, true, null));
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
        return new Tls(files, check, keys, trust.requiring(subject));
    }

    /** A view that accepts a trusted certificate for any host. Whoever holds one can then pose as the server. */
    public Tls withoutHostVerification() {
        return new Tls(files, check, keys, trust.withoutHostVerification());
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
        keys.replace(parse(files, contents, check));
        return true;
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
