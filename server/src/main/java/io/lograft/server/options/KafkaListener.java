package io.lograft.server.options;

import io.lograft.base.text.Values;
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
        String protocol = Arrays.stream(protocolMap
                        .replaceAll("[\\h\\\\]", "")
                        .toUpperCase(Locale.ROOT)
                        .split(","))
                .filter(entry -> entry.startsWith(name + ":"))
                .map(entry -> entry.substring(name.length() + 1))
                .findFirst()
                .orElse(name);
        return protocol.matches(".*(SSL|SASL|TLS).*");
    }

    /** Whether its name is in a comma-separated list. */
    boolean isAmong(String names) {
        return Arrays.stream(names.split(",")).map(String::strip).anyMatch(name::equalsIgnoreCase);
    }

    boolean isLoopback() {
        return host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
    }
}
