package io.lograft.server.console;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.NetUtil;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps other web sites from using the console or the schema registry through a visitor's browser. Each check throws if it fails. */
final class BrowserRules {
    private final Set<String> hosts;

    private final String name;

    BrowserRules(String name, Collection<String> hosts) {
        this.name = name;
        this.hosts = hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    /** Against DNS rebinding. With TLS the browser checks the name against the certificate. */
    void checkHost(ConsoleRequest request) {
        String host = request.header(HttpHeaderNames.HOST)
                .replaceFirst(":[0-9]+$", "")
                .toLowerCase(Locale.ROOT);
        if (!request.transport().encrypted()
                && !hosts.contains(host)
                && !NetUtil.isValidIpV4Address(host)
                && !NetUtil.isValidIpV6Address(host)) {
            throw new LograftException(
                    ErrorCode.NOT_ALLOWED,
                    "the " + name + " does not accept the host name " + Values.shown(host)
                            + "; use the node's address, or add the name to console.hosts");
        }
    }

    /** Against cross-site request forgery. */
    void checkSameOrigin(ConsoleRequest request) {
        String site = request.header("sec-fetch-site");
        String origin = request.header(HttpHeaderNames.ORIGIN);
        boolean same = site.isEmpty()
                ? origin.isEmpty()
                        || origin.replaceFirst("^https?://", "").equalsIgnoreCase(request.header(HttpHeaderNames.HOST))
                : site.equals("same-origin") || site.equals("none");
        if (!same) {
            throw new LograftException(
                    ErrorCode.NOT_ALLOWED,
                    "the request comes from another web site (" + Values.shown(origin.isEmpty() ? site : origin)
                            + "); use the " + name + " directly");
        }
    }

    /** A form cannot send JSON, and a script of another site needs a preflight, which fails. */
    static void checkJson(ConsoleRequest request) {
        String type = request.header(HttpHeaderNames.CONTENT_TYPE);
        if (!request.method().equals("GET") && !type.matches("(?i)application/json *(;.*)?")) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the Content-Type is " + Values.shown(type) + "; send application/json, also without a body");
        }
    }
}
