package io.lograft.server.console;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.broker.login.Login;
import io.lograft.features.api.option.Option;
import io.lograft.server.console.Sessions.User;
import io.lograft.server.options.ConsoleOptions;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.security.NodeSecurity;
import io.lograft.server.security.PortTls;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Who may use the console or the schema registry. Each check throws if it fails. Owned by that application's loop. */
final class Gate {
    private final String name;
    private final Option<Boolean> switchOption;
    private final Optional<Boolean> enabled;
    private final NodeOptions options;
    private final Optional<PortTls> portTls;
    private final Supplier<Optional<Backend>> backend;
    private final BrowserRules rules;
    private final Optional<Sessions> sessions;
    private @Nullable LocalPort local;

    /** @param enabled empty to serve users who log in, and everyone on loopback */
    Gate(String name, Option<Boolean> switchOption, Optional<Boolean> enabled, WebApplication.Parts parts) {
        this.name = name;
        this.switchOption = switchOption;
        this.enabled = enabled;
        this.options = parts.options();
        this.portTls = parts.security().map(NodeSecurity::httpPort);
        this.backend = parts.backend();
        List<String> hosts = new ArrayList<>(List.of(
                "localhost", options.bindAddress(), options.clientAddress().host()));
        options.find(ConsoleOptions.HOSTS).ifPresent(hosts::addAll);
        this.rules = new BrowserRules(name, hosts);
        this.sessions = parts.security().map(security -> new Sessions(security.logins(), parts.loop()));
    }

    BrowserRules rules() {
        return rules;
    }

    Optional<Sessions> sessions() {
        return sessions;
    }

    void checkConnection(ConsoleRequest request) {
        String plaintext = portTls.map(tls -> tls.refusal(request.transport())).orElse(null);
        if (plaintext != null) {
            throw new LograftException(ErrorCode.INVALID_REQUEST, plaintext);
        }
        if (!enabled.orElse(options.isLoopback() || request.transport().encrypted())) {
            throw new LograftException(
                    ErrorCode.NOT_ALLOWED,
                    enabled.isPresent()
                            ? "the " + name + " is off, because " + switchOption.name()
                                    + "=false; /metrics and /health/ready are still served"
                            : "the " + name + " is off, because it would serve anyone who reaches "
                                    + options.bindAddress() + " without a login; set up TLS, or set "
                                    + switchOption.name() + "=true if the network is trusted");
        }
        rules.checkHost(request);
    }

    CompletableFuture<User> identify(ConsoleRequest request) {
        return sessions.map(open -> open.identify(request.transport(), request.header(HttpHeaderNames.AUTHORIZATION)))
                .orElseGet(() -> CompletableFuture.completedFuture(new User(Login.ANONYMOUS, "")));
    }

    Backend admit(User user) {
        if (user.login().equals(Login.ANONYMOUS) && !enabled.orElse(options.isLoopback())) {
            throw new LograftException(
                    ErrorCode.UNAUTHENTICATED,
                    "the " + name + " requires a login; send a password or a token, or set " + switchOption.name()
                            + "=true");
        }
        return backend.get()
                .orElseThrow(() -> new LograftException(
                        ErrorCode.NOT_READY,
                        options.isBroker()
                                ? "the node is still starting; retry"
                                : "this node is not a broker; use the " + name + " of one that is"));
    }

    LocalPort local(Backend broker) {
        if (local == null) {
            local = new LocalPort();
            broker.services().accept(local);
        }
        return local;
    }
}
