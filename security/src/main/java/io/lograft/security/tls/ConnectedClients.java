package io.lograft.security.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The open connections that have presented a certificate, so that they can be closed when its CA is removed. Thread-safe. */
final class ConnectedClients {
    private record Client(List<X509Certificate> chain, Consumer<String> onDistrusted) {}

    private final Supplier<KeyMaterial> material;
    private final Map<Object, Client> clients = new ConcurrentHashMap<>();

    ConnectedClients(Supplier<KeyMaterial> material) {
        this.material = material;
    }

    /** Returns what to run when the connection has closed. */
    Runnable add(List<X509Certificate> chain, Consumer<String> onDistrusted) {
        Object key = new Object();
        Client client = new Client(chain, onDistrusted);
        clients.put(key, client);
        // The handshake may have resumed a session, or begun before the last reload.
        check(key, client);
        return () -> clients.remove(key);
    }

    void checkAll() {
        clients.forEach(this::check);
    }

    private void check(Object key, Client client) {
        try {
            material.get().trust().checkClientTrusted(client.chain().toArray(X509Certificate[]::new), "UNKNOWN");
        } catch (CertificateException distrusted) {
            if (clients.remove(key) != null) {
                client.onDistrusted()
                        .accept("the certificate of "
                                + Certificates.name(client.chain().get(0))
                                + " has expired, or its CA is no longer trusted; give it a new one");
            }
        }
    }
}
