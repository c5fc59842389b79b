package io.lograft.security;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.security.tls.KeyFile;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates the security settings of a Kafka client. Error messages never quote a secret. */
final class KafkaSecurityProperties {
    private static final String KERBEROS_SERVICE = "sasl.kerberos.service.name";
    private static final Pattern JAAS_OPTION =
            Pattern.compile("([\\w.]+)\\s*=\\s*(?:\"((?:\\\\.|[^\"\\\\])*+)\"|'((?:\\\\.|[^'\\\\])*+)'|([^\\s;]+))");

    private final Map<String, String> properties;

    KafkaSecurityProperties(Map<String, String> properties) {
        this.properties = properties;
    }

    ClientSecurity read() {
        String protocol = text("security.protocol", "PLAINTEXT");
        return switch (protocol.toUpperCase(Locale.ROOT)) {
            case "PLAINTEXT" -> ClientSecurity.PLAINTEXT;
            case "SSL" -> new ClientSecurity(tls(), null);
            case "SASL_SSL" -> new ClientSecurity(tls(), credentials());
            case "SASL_PLAINTEXT" ->
                throw invalid(
                        "security.protocol=SASL_PLAINTEXT would send the password unencrypted over gRPC; use SASL_SSL");
            default ->
                throw invalid("security.protocol is " + Values.shown(protocol) + "; use PLAINTEXT, SSL or SASL_SSL");
        };
    }

    private Tls tls() {
        KeyFile ca = file(
                "ssl.truststore.location", "ssl.ca.location", "ssl.truststore.certificates", "ssl.truststore.password");
        KeyFile certificate = file(
                "ssl.keystore.location",
                "ssl.certificate.location",
                "ssl.keystore.certificate.chain",
                "ssl.keystore.password");
        KeyFile key = file("ssl.key.location", "ssl.key.location", "ssl.keystore.key", "ssl.key.password");
        if (certificate != null && !text("ssl.key.password", "").isEmpty()) {
            certificate = certificate.withKeyPassword(() -> text("ssl.key.password", ""));
        }
        Tls tls = Tls.load(new TlsFiles(ca, certificate, key));
        String hostCheck = properties
                .getOrDefault("ssl.endpoint.identification.algorithm", "https")
                .strip();
        return hostCheck.isEmpty() || hostCheck.equalsIgnoreCase("none") ? tls.withoutHostVerification() : tls;
    }

    private @Nullable KeyFile file(String location, String librdkafkaLocation, String inline, String password) {
        String path = text(location, text(librdkafkaLocation, ""));
        String pem = text(inline, "");
        if (path.isEmpty() && pem.isEmpty()) {
            return null;
        }
        return (pem.isEmpty() ? KeyFile.of(path(location, path)) : KeyFile.ofPem(inline, pem))
                .withPassword(() -> text(password, ""));
    }

    private static Path path(String key, String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException malformed) {
            throw invalid(key + " is not a path: " + Values.shown(text) + "; write backslashes twice");
        }
    }

    private Credentials credentials() {
        String mechanism = text(
                "sasl.mechanism",
                text(
                        "sasl.mechanisms",
                        properties.containsKey(KERBEROS_SERVICE)
                                        || text("sasl.jaas.config", "").contains("Krb5LoginModule")
                                ? "GSSAPI"
                                : ""));
        return switch (mechanism.toUpperCase(Locale.ROOT)) {
            case "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512" ->
                Credentials.password(login("username"), login("password"));
            case "OAUTHBEARER" -> tokenFile();
            case "GSSAPI" -> kerberos();
            default ->
                throw invalid("sasl.mechanism is " + Values.shown(mechanism)
                        + "; use SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, OAUTHBEARER or GSSAPI");
        };
    }

    static Map<String, String> jaasOptions(String config) {
        Map<String, String> options = new HashMap<>();
        for (Matcher found = JAAS_OPTION.matcher(config); found.find(); ) {
            String quoted = found.group(2) != null ? found.group(2) : found.group(3);
            options.putIfAbsent(found.group(1), quoted == null ? found.group(4) : quoted.replaceAll("\\\\(.)", "$1"));
        }
        return options;
    }

    private String login(String option) {
        String written = jaasOptions(text("sasl.jaas.config", "")).get(option);
        if (written != null) {
            return written;
        }
        String value = text("sasl." + option, "");
        if (value.isEmpty()) {
            throw invalid(
                    "sasl.jaas.config has no " + option
                            + "; write it as: org.apache.kafka.common.security.scram.ScramLoginModule required username=\"NAME\" password=\"PASSWORD\";");
        }
        return value;
    }

    private Credentials kerberos() {
        Map<String, String> options = jaasOptions(text("sasl.jaas.config", ""));
        if (options.isEmpty() && System.getProperty("java.security.auth.login.config") == null) {
            throw invalid(
                    "GSSAPI needs sasl.jaas.config; write it as: com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true;");
        }
        return new KerberosCredentials(text(KERBEROS_SERVICE, options.getOrDefault("serviceName", "kafka")), options);
    }

    private Credentials tokenFile() {
        String key = "sasl.oauthbearer.token.endpoint.url";
        String url = text(key, "");
        if (!url.startsWith("file:")) {
            throw invalid(
                    key
                            + " is not a file: URL; have your identity provider's tool write the token to a file, and name that");
        }
        return Credentials.token(new TokenFile(path(key, url.replaceFirst("^file:(//)?", ""))));
    }

    private String text(String key, String absent) {
        return properties.getOrDefault(key, absent).strip();
    }

    private static LograftException invalid(String message) {
        return new LograftException(ErrorCode.INVALID_CONFIG, message);
    }
}
