package io.lograft.security;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Supplier;

/** How a client logs in. Sent with each call, and only over TLS. */
@FunctionalInterface
public interface Credentials {
    /** The value of the {@code authorization} header. Called on the client's thread for each call, so it must not wait. */
    String authorization();

    /** The header for a node at this host. Only {@link KerberosCredentials} depends on the host, and may wait. */
    default String authorization(String host) {
        return authorization();
    }

    static Credentials password(String user, String password) {
        String header =
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return () -> header;
    }

    /** An OAuth bearer token. The supplier returns a cached one, and has it renewed before it expires. */
    static Credentials token(Supplier<String> current) {
        return () -> "Bearer " + current.get();
    }
}
