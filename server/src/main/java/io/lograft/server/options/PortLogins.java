package io.lograft.server.options;

import io.lograft.broker.login.Logins;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The logins that one port takes.
 *
 * @param certificateLogsIn false if a certificate only opens the connection, as on Kafka's SASL_SSL listeners
 * @param mechanisms the enabled SASL mechanisms, which also govern the {@code authorization} header
 * @param mechanismsWithoutCertificate those for a client that has presented no certificate
 * @param anonymous whether a TLS client needs no login, also without {@code allow.anonymous}
 */
@NullMarked
public record PortLogins(
        ClientAuth clientAuth,
        boolean certificateLogsIn,
        Set<String> mechanisms,
        Set<String> mechanismsWithoutCertificate,
        boolean anonymous) {
    /** The node port. */
    public static final PortLogins NODES = ofListener(ClientAuth.REQUIRED, true, Logins.MECHANISMS);

    /** The values of {@code ssl.client.auth}. */
    public enum ClientAuth {
        NONE,
        REQUESTED,
        REQUIRED
    }

    public static PortLogins ofListener(ClientAuth clientAuth, boolean certificateLogsIn, Set<String> mechanisms) {
        return new PortLogins(
                clientAuth,
                certificateLogsIn && clientAuth != ClientAuth.NONE,
                mechanisms,
                clientAuth == ClientAuth.REQUIRED ? Set.of() : mechanisms,
                false);
    }

    PortLogins withAnonymous() {
        return new PortLogins(clientAuth, certificateLogsIn, mechanisms, mechanismsWithoutCertificate, true);
    }

    /** The HTTP port takes the logins that any listener takes. Its handshake needs no certificate, because health pages are public. */
    static PortLogins ofHttp(List<PortLogins> listeners) {
        return new PortLogins(
                listeners.stream().allMatch(one -> one.clientAuth == ClientAuth.NONE)
                        ? ClientAuth.NONE
                        : ClientAuth.REQUESTED,
                listeners.stream().anyMatch(PortLogins::certificateLogsIn),
                union(listeners, PortLogins::mechanisms),
                union(listeners, PortLogins::mechanismsWithoutCertificate),
                false);
    }

    private static Set<String> union(List<PortLogins> listeners, Function<PortLogins, Set<String>> part) {
        return listeners.stream().map(part).flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
    }
}
