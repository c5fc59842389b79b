package io.lograft.server.options;

import io.lograft.base.text.Values;
import io.lograft.broker.login.Logins;
import io.lograft.server.options.PortLogins.ClientAuth;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Kafka's security settings as they apply to one client listener: {@code listener.name.NAME.KEY} overrides {@code KEY}.
 *
 * @param name in lower case
 * @param protocol as {@link KafkaListener#protocol} gives it
 * @param port as for {@link SecurityOptions#logins}
 */
@NullMarked
record ListenerSettings(String name, String protocol, String port, Map<String, OptionSource> written) {
    static final String KEY_STORE = "ssl.keystore.location";
    static final String KEY_STORE_PASSWORD = "ssl.keystore.password";
    static final String KEY_PASSWORD = "ssl.key.password";
    static final String CLIENT_AUTH = "ssl.client.auth";
    static final String MECHANISMS = "sasl.enabled.mechanisms";

    String prefixed(String key) {
        return "listener.name." + name + "." + key;
    }

    boolean isSasl() {
        return protocol.startsWith("SASL_");
    }

    boolean hasTls() {
        return protocol.endsWith("SSL");
    }

    /** The key that gives this setting its value, if any does. */
    Optional<String> origin(String key) {
        return Stream.of(prefixed("oauthbearer." + key), prefixed(key), key)
                .filter(this::isSet)
                .findFirst();
    }

    boolean isSet(String key) {
        return !literal(key).isEmpty();
    }

    private String literal(String key) {
        OptionSource source = written.get(key);
        return source == null ? "" : source.text();
    }

    /** Empty if it is not set. */
    String text(String key) {
        return origin(key).map(this::literal).orElse("");
    }

    /** Whether a proxy or an option lets plaintext in, which has no certificate. */
    boolean takesPlaintext() {
        return isListedIn("plaintext.listeners") || isListedIn("tls.proxied.listeners");
    }

    private boolean isListedIn(String option) {
        return Stream.of(Values.clean(literal(option)).split(",", -1))
                .anyMatch(listed -> Values.keyword(listed).equalsIgnoreCase(port));
    }

    /** As in KIP-684, the key without a prefix does not apply to SASL listeners. Nor does it to those that are meant for plaintext. */
    private String clientAuth() {
        boolean inherits = !isSasl() && (protocol.equals("SSL") || !takesPlaintext());
        return Values.keyword(inherits ? text(CLIENT_AUTH) : literal(prefixed(CLIENT_AUTH)));
    }

    PortLogins logins() {
        // Kafka's settings bring Kafka's default, because their CA may issue certificates to anyone.
        boolean asInKafka = isSet(CLIENT_AUTH) || hasKafkasKeyStore();
        ClientAuth clientAuth = switch (clientAuth()) {
            case "required" -> ClientAuth.REQUIRED;
            case "requested" -> ClientAuth.REQUESTED;
            case "" -> asInKafka ? ClientAuth.NONE : ClientAuth.REQUESTED;
            default -> ClientAuth.NONE;
        };
        Set<String> mechanisms = mechanisms(text(MECHANISMS));
        PortLogins logins = PortLogins.ofListener(
                clientAuth, !isSasl() || clientAuth().isEmpty(), mechanisms.isEmpty() ? Logins.MECHANISMS : mechanisms);
        return clientAuth != ClientAuth.REQUIRED && onlyEncrypts() ? logins.withAnonymous() : logins;
    }

    /** Whether this is one of Kafka's SSL listeners, which ask for no login. A name alone does not make it one beside a protocol map. */
    private boolean onlyEncrypts() {
        String map = literal("listener.security.protocol.map").replaceAll("[\\h\\\\]", "");
        return protocol.equals("SSL")
                && (map.isEmpty() || Stream.of(map.split(",", -1)).anyMatch((name + ":SSL")::equalsIgnoreCase))
                && hasKafkasKeyStore()
                && !isSet("allow.anonymous")
                && !isListedIn("tls.proxied.listeners");
    }

    private boolean hasKafkasKeyStore() {
        return written.keySet().stream().anyMatch(key -> key.endsWith(KEY_STORE) && isSet(key))
                && !isSet("tls.certificate");
    }

    static Set<String> mechanisms(String list) {
        return Stream.of(list.toUpperCase(Locale.ROOT).split(",", -1))
                .map(Values::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Without the settings, which hold passwords. */
    @Override
    public String toString() {
        return name.toUpperCase(Locale.ROOT);
    }
}
