package io.lograft.security.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the current certificate. A handshake asks for an alias, then for its key and chain, so the previous version stays
 * available under its own alias. Thread-safe.
 */
final class OwnKeys extends X509ExtendedKeyManager {
    private volatile Versions versions;

    private record Versions(long number, KeyMaterial current, KeyMaterial previous) {
        KeyMaterial of(String alias) {
            return alias.equals(Long.toString(number)) ? current : previous;
        }
    }

    OwnKeys(KeyMaterial first) {
        this.versions = new Versions(0, first, first);
    }

    /** Counts the replacements. */
    long version() {
        return versions.number();
    }

    KeyMaterial current() {
        return versions.current();
    }

    synchronized void replace(KeyMaterial next) {
        Versions last = versions;
        versions = new Versions(last.number() + 1, next, last.current());
    }

    /** The issuers that a server names are ignored: a refusal explains more than a certificate that is silently withheld. */
    private @Nullable String choose(String... keyTypes) {
        Versions now = versions;
        List<X509Certificate> chain = now.current().chain();
        return !chain.isEmpty()
                        && Arrays.asList(keyTypes)
                                .contains(chain.get(0).getPublicKey().getAlgorithm())
                ? Long.toString(now.number())
                : null;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return choose(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return choose(keyType);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return Stream.ofNullable(choose(keyType)).toArray(String[]::new);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return getClientAliases(keyType, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return versions.of(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        return versions.of(alias).key();
    }
}
