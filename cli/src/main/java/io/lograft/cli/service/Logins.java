package io.lograft.cli.service;

import io.lograft.security.ClientSecurity;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the logins of a service's callers, by calling the cluster with their credentials. Thread-safe. */
public final class Logins implements AutoCloseable {
    private static final Pattern AUTHORIZATION = Pattern.compile("(?i)(Basic|Bearer) +([\\w.~+/=-]+)");

    private final ClientSecurity trust;
    private final SecurityCalls calls;

    /** Takes the service's Kafka client properties, of which it uses only the servers and the trusted certificates. */
    public Logins(Map<String, String> client) {
        // With the service's own certificate, a header that a node ignored would give the caller the service's rights.
        Map<String, String> anonymous = new HashMap<>(client);
        anonymous.keySet().removeIf(name -> !name.matches("ssl\\.(truststore|ca|endpoint)\\..*"));
        anonymous.put("security.protocol", "SSL");
        trust = ClientSecurity.fromProperties(anonymous);
        calls = new SecurityCalls(client.getOrDefault("bootstrap.servers", ""), trust);
    }

    /** Whether a service with these Kafka client properties must ask its callers to log in. */
    public static boolean areRequired(Map<String, String> client) {
        return !client.getOrDefault("security.protocol", "PLAINTEXT").strip().equalsIgnoreCase("PLAINTEXT");
    }

    /** Takes a request's {@code Authorization} header, and throws {@link AccessFailure} unless the cluster accepts it. */
    public Login check(@Nullable String header) {
        Matcher parts = AUTHORIZATION.matcher(header == null ? "" : header.strip());
        if (!parts.matches()) {
            throw new AccessFailure(
                    AccessFailure.Kind.UNAUTHENTICATED,
                    "this service requires a login; send a user and password (Basic) or a token (Bearer)."
                            + " A client certificate cannot be passed on to the cluster");
        }
        boolean password = parts.group(1).equalsIgnoreCase("Basic");
        String authorization = (password ? "Basic " : "Bearer ") + parts.group(2);
        String principal = calls.principal(authorization);
        return new Login() {
            @Override
            public String principal() {
                return principal;
            }

            @Override
            public boolean hasPassword() {
                return password;
            }

            @Override
            public ClientSecurity security() {
                return trust.withCredentials(() -> authorization);
            }

            @Override
            public List<Right> lacking(Collection<Right> rights) {
                return calls.lacking(authorization, "", rights);
            }
        };
    }

    @Override
    public void close() {
        calls.close();
    }
}
