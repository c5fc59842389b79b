package io.lograft.security;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;
import org.jspecify.annotations.Nullable;

/** Logs in to nodes with Kerberos tickets, as {@code Negotiate} (RFC 4559). A node accepts each header on one connection only. Thread-safe. */
public final class KerberosCredentials implements Credentials {
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";
    private static final String KERBEROS_V5 = "1.2.840.113554.1.2.2";
    private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(1);

    private final String service;
    private final @Nullable Configuration jaas;
    private Subject subject = new Subject();

    /**
     * Contacts the KDC only when a header is needed.
     *
     * @param service the first component of the nodes' principals
     * @param options those of the JDK's {@code Krb5LoginModule}; if empty, the JVM's JAAS section {@code KafkaClient} applies
     */
    public KerberosCredentials(String service, Map<String, String> options) {
        this.service = service;
        AppConfigurationEntry module = new AppConfigurationEntry(
                MODULE, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, Map.copyOf(options));
        this.jaas = options.isEmpty()
                ? null
                : new Configuration() {
                    @Override
                    public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                        return new AppConfigurationEntry[] {module};
                    }
                };
    }

    /** Always fails, because a ticket is for one node. */
    @Override
    public String authorization() {
        throw new LograftException(
                ErrorCode.INVALID_CONFIG,
                "only nodes accept sasl.mechanism=GSSAPI; for a service, use a password, a token or a client certificate");
    }

    /** May wait for the KDC. A {@link LograftException} is retriable if that is unreachable. */
    @Override
    public synchronized String authorization(String host) {
        try {
            if (!hasTicket()) {
                LoginContext login = new LoginContext("KafkaClient", new Subject(), null, jaas);
                login.login();
                subject = login.getSubject();
            }
            return "Negotiate "
                    + Base64.getEncoder().encodeToString(Subject.doAs(subject, (PrivilegedExceptionAction<byte[]>)
                            () -> token(host)));
        } catch (LoginException | PrivilegedActionException | SecurityException failed) {
            Throwable cause = innermost(failed);
            Throwable reported = failed instanceof PrivilegedActionException action ? action.getException() : failed;
            throw new LograftException(
                    cause instanceof SocketException
                                    || cause instanceof SocketTimeoutException
                                    || cause instanceof UnknownHostException
                            ? ErrorCode.UNREACHABLE
                            : ErrorCode.UNAUTHENTICATED,
                    "there is no Kerberos ticket for " + service + "/" + host + " ("
                            + String.valueOf(reported.getMessage()).strip()
                            + "); check sasl.jaas.config, krb5.conf and the KDC, or run kinit",
                    failed);
        }
    }

    private boolean hasTicket() {
        Instant needed = Instant.now().plus(RENEWAL_MARGIN);
        Set<KerberosTicket> tickets = subject.getPrivateCredentials(KerberosTicket.class);
        return !tickets.isEmpty()
                && tickets.stream()
                        .allMatch(ticket -> ticket.getEndTime().toInstant().isAfter(needed));
    }

    private byte[] token(String host) throws GSSException, UnknownHostException {
        // As in Kafka's client, an IP address stands for its name.
        String name = InetAddress.getByName(host).getHostName();
        GSSManager manager = GSSManager.getInstance();
        GSSContext context = manager.createContext(
                manager.createName(service + "@" + name, GSSName.NT_HOSTBASED_SERVICE),
                new Oid(KERBEROS_V5),
                null,
                GSSContext.DEFAULT_LIFETIME);
        try {
            // TLS has identified the node.
            context.requestMutualAuth(false);
            return context.initSecContext(new byte[0], 0, 0);
        } finally {
            context.dispose();
        }
    }

    private static Throwable innermost(Throwable failure) {
        return failure.getCause() == null ? failure : innermost(failure.getCause());
    }
}
