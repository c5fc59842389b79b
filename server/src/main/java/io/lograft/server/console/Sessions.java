package io.lograft.server.console;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.broker.login.Login;
import io.lograft.broker.login.Logins;
import io.lograft.broker.login.Transport;
import io.lograft.security.Secrets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds out who sent a request. A browser exchanges its password for a token, which it sends in a header: a cookie would also reach
 * the host's other ports. Owned by the console's loop.
 */
final class Sessions {
    private static final String SCHEME = "Session ";
    private static final int SESSIONS_MAX = 1_000;
    private static final int PER_USER_MAX = 50;
    private static final long LIFETIME_MS = TimeUnit.HOURS.toMillis(12);
    private static final String EXPIRED = "its token has expired, or it is 12 hours old; log in again";

    /** {@code authorization} is the header that the user logged in with, for the services; empty if there was none. */
    record User(Login login, String authorization) {
        @Override
        public String toString() {
            return login.user();
        }
    }

    private final Logins logins;
    private final EventLoop loop;
    /** The oldest first. */
    private final Map<String, User> users = new LinkedHashMap<>();
    /** Why the most recent sessions have ended, the oldest first. */
    private final Map<String, String> endings = new LinkedHashMap<>();

    Sessions(Logins logins, EventLoop loop) {
        this.logins = logins;
        this.loop = loop;
    }

    /** Completes on the loop; may also throw. */
    CompletableFuture<User> identify(Transport transport, String header) {
        if (header.isEmpty()) {
            return CompletableFuture.completedFuture(new User(logins.implicit(transport), ""));
        }
        if (!header.startsWith(SCHEME)
                || !transport.encrypted()
                || transport.mechanisms().isEmpty()) {
            return logins.header(transport, header, loop).thenApply(login -> new User(login, header));
        }
        forgetEnded();
        User user = users.get(header);
        if (user == null) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED,
                    "the session has ended: "
                            + endings.getOrDefault(
                                    header, "it was logged out, or this node has restarted; log in again"));
        }
        return CompletableFuture.completedFuture(user);
    }

    /** Returns the header to send from now on. */
    String open(User user, String header) {
        if (header.isEmpty() || header.startsWith(SCHEME)) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED,
                    "a session needs a password or a token; send it in the Authorization header");
        }
        forgetEnded();
        Login login = user.login();
        List<String> own = users.entrySet().stream()
                .filter(open -> open.getValue().login().user().equals(login.user()))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= PER_USER_MAX) {
            end(own.get(0), "its user has opened " + PER_USER_MAX + " newer ones; log in again");
        } else if (users.size() >= SESSIONS_MAX) {
            end(users.keySet().iterator().next(), "this node has " + SESSIONS_MAX + " newer ones; log in again");
        }
        String session = SCHEME + Secrets.text();
        long expiresAtMs = Math.min(login.expiresAtMs(), loop.clock().wallMs() + LIFETIME_MS);
        users.put(session, new User(new Login(login.user(), expiresAtMs, login.verifier()), header));
        return session;
    }

    void close(String header) {
        users.remove(header);
    }

    private void forgetEnded() {
        long wallMs = loop.clock().wallMs();
        Map<String, String> ended = new LinkedHashMap<>();
        users.forEach((session, user) -> {
            var refusal = logins.ended(user.login(), wallMs);
            if (refusal != null) {
                ended.put(session, wallMs >= user.login().expiresAtMs() ? EXPIRED : refusal.message());
            }
        });
        ended.forEach(this::end);
    }

    private void end(String session, String why) {
        users.remove(session);
        endings.put(session, why);
        if (endings.size() > SESSIONS_MAX) {
            endings.remove(endings.keySet().iterator().next());
        }
    }
}
