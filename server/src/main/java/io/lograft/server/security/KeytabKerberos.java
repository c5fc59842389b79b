package io.lograft.server.security;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.broker.login.Kerberos;
import io.lograft.broker.login.Logins;
import io.lograft.kafka.security.KerberosRules;
import java.nio.file.Path;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslServer;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.jspecify.annotations.Nullable;

/** Accepts Kerberos tickets for the node's principal, with the JDK. It reads the keytab again when that changes, and never contacts the KDC. */
final class KeytabKerberos implements Kerberos {
    private final Subject subject = new Subject();
    private final KerberosPrincipal principal;
    private final KerberosRules rules;

    /** A {@link LograftException} if the keytab has no key of the principal. */
    KeytabKerberos(Path file, String name, KerberosRules rules) {
        this.rules = rules;
        if (!name.matches("[^/@]+/[^/@]+@[^/@]+")) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    "kerberos.principal is " + Values.shown(name)
                            + "; write SERVICE/HOST@REALM, such as kafka/node1.example.org@EXAMPLE.ORG");
        }
        this.principal = new KerberosPrincipal(name);
        KeyTab keytab = KeyTab.getInstance(principal, file.toFile());
        if (keytab.getKeys(principal).length == 0) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    "kerberos.keytab=" + file + " has no usable key of " + name
                            + "; check its permissions, and its content with `klist -k`");
        }
        subject.getPrincipals().add(principal);
        subject.getPrivateCredentials().add(keytab);
    }

    @Override
    public Exchange start() {
        return new Exchange() {
            private @Nullable SaslServer server;

            @Override
            public byte[] next(byte[] message) {
                try {
                    return Subject.doAs(subject, (PrivilegedExceptionAction<byte[]>) () -> {
                        SaslServer started = server != null
                                ? server
                                : Sasl.createSaslServer(
                                        Logins.GSSAPI,
                                        principal.getName().split("/", 2)[0],
                                        null,
                                        Map.of(),
                                        KeytabKerberos::authorize);
                        server = started;
                        return Objects.requireNonNullElse(started.evaluateResponse(message), new byte[0]);
                    });
                } catch (PrivilegedActionException | RuntimeException failed) {
                    throw refusedTicket(failed);
                }
            }

            @Override
            public Optional<String> user() {
                return Optional.ofNullable(server)
                        .filter(SaslServer::isComplete)
                        .map(SaslServer::getAuthorizationID)
                        .map(KeytabKerberos.this::userOf);
            }
        };
    }

    @Override
    public String accept(byte[] token) {
        String name;
        try {
            name = Subject.doAs(subject, (PrivilegedExceptionAction<String>) () -> sender(token));
        } catch (PrivilegedActionException | RuntimeException failed) {
            throw refusedTicket(failed);
        }
        return userOf(name);
    }

    private static String sender(byte[] token) throws GSSException {
        GSSContext context = GSSManager.getInstance().createContext((GSSCredential) null);
        try {
            context.acceptSecContext(token, 0, token.length);
            if (!context.isEstablished()) {
                throw new GSSException(GSSException.BAD_MECH);
            }
            return context.getSrcName().toString();
        } finally {
            context.dispose();
        }
    }

    private String userOf(String name) {
        return rules.user(name, principal.getRealm())
                .orElseThrow(() -> refused("no rule of sasl.kerberos.principal.to.local.rules applies to "
                        + Values.shown(name) + "; add one"));
    }

    private LograftException refusedTicket(Exception failure) {
        return refused("the Kerberos ticket was refused (" + innermost(failure).getMessage()
                + "); check the clocks, and that the client asks for " + principal);
    }

    /** As in Kafka, the name that the client asks to act under is ignored. */
    private static void authorize(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof AuthorizeCallback authorize) {
                authorize.setAuthorized(true);
                authorize.setAuthorizedID(authorize.getAuthenticationID());
            }
        }
    }

    private static Throwable innermost(Throwable failure) {
        return failure.getCause() == null ? failure : innermost(failure.getCause());
    }

    private static LograftException refused(String why) {
        return new LograftException(ErrorCode.UNAUTHENTICATED, "authentication failed: " + why);
    }
}
