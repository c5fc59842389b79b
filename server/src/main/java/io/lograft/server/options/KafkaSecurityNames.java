package io.lograft.server.options;

import io.lograft.base.text.Values;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** Translates the security keys of Kafka's {@code server.properties}. Passwords stay here, because options are logged and described. */
@NullMarked
final class KafkaSecurityNames {
    private static final String KEY_STORE = "ssl.keystore.location";
    private static final String CLIENT_AUTH = "ssl.client.auth";
    private static final String MAPPING_RULES = "ssl.principal.mapping.rules";

    /** Options whose values mean the same. */
    private static final Map<String, String> SAME = Map.of(
            "ssl.keystore.location", "tls.certificate",
            "ssl.truststore.location", "tls.ca",
            "sasl.oauthbearer.jwks.endpoint.url", "oauth.jwks.url",
            "sasl.oauthbearer.expected.issuer", "oauth.issuer",
            "sasl.oauthbearer.expected.audience", "oauth.audience",
            "sasl.oauthbearer.sub.claim.name", "oauth.user.claim");

    /** The options that these passwords replace. */
    private static final Map<String, String> PASSWORDS = Map.of(
            "ssl.keystore.password", "tls.password.file",
            "ssl.key.password", "tls.key.password.file",
            "ssl.truststore.password", "tls.ca.password.file");

    /** Values, in lower case, that a node with TLS satisfies without being told. Nodes always log in with their certificates. */
    private static final Map<String, String> SATISFIED = Map.of(
            "ssl.keystore.type", "jks|pkcs12|pem",
            "ssl.truststore.type", "jks|pkcs12|pem",
            "ssl.client.auth", "required",
            "ssl.endpoint.identification.algorithm", "https",
            "sasl.enabled.mechanisms", "((plain|scram-sha-256|scram-sha-512|oauthbearer)[, ]*)+",
            "sasl.mechanism.inter.broker.protocol", ".*",
            "sasl.mechanism.controller.protocol", ".*",
            "security.inter.broker.protocol", ".*");

    /** What became of a key. */
    enum Result {
        TRANSLATED,
        WITHOUT_EFFECT,
        UNKNOWN
    }

    private final Map<String, OptionSource> written;
    private final Map<String, String> passwords = new HashMap<>();

    KafkaSecurityNames(Map<String, OptionSource> written) {
        this.written = written;
    }

    /** Undoes the escapes that a Java properties file needs. Other backslashes stay. */
    static String unescaped(String text) {
        return text.replaceAll("\\\\([\\\\=:])", "$1");
    }

    boolean hasTls() {
        return written.containsKey("tls.certificate") || !text(KEY_STORE).isEmpty();
    }

    /** A node with Kafka's key store setting has Kafka's default, because its CA may issue certificates to anyone. */
    boolean takesClientCertificates() {
        String clientAuth = Values.keyword(text(CLIENT_AUTH));
        return clientAuth.isEmpty() ? text(KEY_STORE).isEmpty() : !clientAuth.equals("none");
    }

    private String text(String key) {
        OptionSource source = written.get(key);
        return source == null ? "" : source.text();
    }

    /** {@code set} takes an option's name and value. An {@link IllegalArgumentException} if the key contradicts an option. */
    Result translate(String key, BiConsumer<String, String> set) {
        String value = text(key);
        if (!hasTls() || value.isEmpty()) {
            return Result.UNKNOWN;
        }
        if (key.equals(CLIENT_AUTH) && Values.keyword(value).matches("none|requested")) {
            return Result.TRANSLATED;
        }
        // As in Kafka, a common name must not get the rights of a password user with that name.
        if (key.equals(KEY_STORE) && text(MAPPING_RULES).isEmpty()) {
            set.accept(MAPPING_RULES, "DEFAULT");
        }
        String option = SAME.get(key);
        String passwordFile = PASSWORDS.get(key);
        if (option != null) {
            set.accept(option, value);
        } else if (passwordFile != null) {
            if (written.containsKey(passwordFile)) {
                throw new IllegalArgumentException(passwordFile + " is set too; keep one");
            }
            passwords.put(passwordFile, unescaped(value));
        } else if (key.equals("authorizer.class.name")
                && value.matches("org\\.apache\\.kafka\\..*\\.StandardAuthorizer|kafka\\.security\\..*AclAuthorizer")) {
            set.accept("acl.enable", "true");
        } else {
            return Values.keyword(value).matches(SATISFIED.getOrDefault(key, ""))
                    ? Result.WITHOUT_EFFECT
                    : Result.UNKNOWN;
        }
        return Result.TRANSLATED;
    }

    Optional<String> password(Option<Path> passwordFile) {
        return Optional.ofNullable(passwords.get(passwordFile.name()));
    }
}
