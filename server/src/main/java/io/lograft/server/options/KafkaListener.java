package io.lograft.server.options;

import io.lograft.base.text.Values;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.op.PublishListeners;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * One entry of Kafka's {@code listeners} or {@code advertised.listeners}.
 *
 * @param name in upper case
 * @param host empty if none is given
 * @param port not checked for its range
 */
@NullMarked
record KafkaListener(String name, String host, int port) {
    private static final Pattern FORM = Pattern.compile("(?:([\\w-]+)://)?\\[?([^\\]/]*?)]?:(\\d{1,5})");

    /** Parses a comma-separated list; an {@link IllegalArgumentException} names a malformed entry. */
    static List<KafkaListener> parseAll(String list) {
        return Arrays.stream(list.replace("\\:", ":").split(","))
                .map(KafkaListener::parse)
                .toList();
    }

    private static KafkaListener parse(String entry) {
        Matcher listener = FORM.matcher(Values.strip(entry));
        if (!listener.matches()) {
            throw new IllegalArgumentException(Values.shown(entry) + " is not a listener; write PLAINTEXT://host:port");
        }
        String name =
                listener.group(1) == null ? "PLAINTEXT" : listener.group(1).toUpperCase(Locale.ROOT);
        return new KafkaListener(name, listener.group(2), Integer.parseInt(listener.group(3)));
    }

    /** Whether it asks for TLS or SASL, given the value of {@code listener.security.protocol.map}. */
    boolean isSecured(String protocolMap) {
        return protocol(protocolMap).matches(".*(SSL|SASL|TLS).*");
    }

    /** Its last entry in {@code listener.security.protocol.map}, or else its name. */
    String protocol(String protocolMap) {
        return Arrays.stream(protocolMap
                        .replaceAll("[\\h\\\\]", "")
                        .toUpperCase(Locale.ROOT)
                        .split(","))
                .filter(entry -> entry.startsWith(name + ":"))
                .map(entry -> entry.substring(name.length() + 1))
                .reduce((earlier, later) -> later)
                .orElse(name);
    }

    /** Whether its name is in a comma-separated list. */
    boolean isAmong(String names) {
        return Arrays.stream(names.split(",")).map(String::strip).anyMatch(name::equalsIgnoreCase);
    }

    /** Throws an {@link IllegalArgumentException} if the name, host or port is invalid. */
    void check() {
        if (name.length() > PublishListeners.NAME_LENGTH_MAX) {
            throw new IllegalArgumentException("the name " + Values.shown(name) + " is too long; use at most "
                    + PublishListeners.NAME_LENGTH_MAX + " characters");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException(name + " has port " + port + "; use 1..65535");
        }
        try {
            if (!host.isEmpty()) {
                OptionTypes.host().parse(host);
            }
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(Values.shown(host) + " " + invalid.getMessage(), invalid);
        }
    }

    boolean isWildcard() {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    boolean isLoopback() {
        return isLoopback(host);
    }

    static boolean isLoopback(String host) {
        return host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
    }
}
