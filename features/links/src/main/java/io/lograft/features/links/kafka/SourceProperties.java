package io.lograft.features.links.kafka;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.security.SecretMask;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** The client properties of a link's source. None of them names a file on the broker, or a class other than Kafka's login modules. */
public final class SourceProperties {
    /** In Base64. The command line fills these in from {@code sasl.jaas.config}. */
    public static final String KEYTAB = "sasl.kerberos.keytab";

    public static final String PRINCIPAL = "sasl.kerberos.principal";

    private static final String JAAS = "sasl.jaas.config";
    private static final String GSSAPI = "GSSAPI";
    private static final String MECHANISM = "sasl.mechanism";
    private static final Pattern PASSWORD_MODULE = Pattern.compile(
            "(?s)\\s*org\\.apache\\.kafka\\.common\\.security\\.(plain\\.Plain|scram\\.Scram)LoginModule\\s.*");
    private static final Set<String> ALLOWED = new TreeSet<>(List.of(
            "security.protocol",
            MECHANISM,
            JAAS,
            KEYTAB,
            PRINCIPAL,
            "sasl.kerberos.service.name",
            "ssl.truststore.certificates",
            "ssl.keystore.certificate.chain",
            "ssl.keystore.key",
            "ssl.key.password",
            "ssl.endpoint.identification.algorithm",
            "ssl.protocol",
            "ssl.enabled.protocols",
            "ssl.cipher.suites"));

    /** Where a keytab is kept while it is in use. */
    public interface KeytabFile {
        /** Returns the path. */
        String write(byte[] content);

        /** Harmless if nothing is written. */
        void delete();
    }

    private final KeytabFile keytabFile;
    private final Map<String, String> properties;
    private final SecretMask secrets;

    /** Throws INVALID_CONFIG for what cannot be honoured. */
    public SourceProperties(Map<String, String> given, KeytabFile keytabFile) {
        this.keytabFile = keytabFile;
        given.keySet().stream()
                .filter(key -> !ALLOWED.contains(key))
                .filter(key ->
                        !(key.matches("ssl\\.(trust|key)store\\.type") && "PEM".equalsIgnoreCase(given.get(key))))
                .findFirst()
                .ifPresent(key -> {
                    throw invalid(
                            Values.shown(key) + " is not supported for a source; use " + String.join(", ", ALLOWED));
                });
        properties = new HashMap<>(given);
        secrets = new SecretMask(given, Set.of(KEYTAB));
        properties.put("bootstrap.servers", "unused:1");
        properties.put("ssl.truststore.type", given.containsKey("ssl.truststore.certificates") ? "PEM" : "JKS");
        properties.put("ssl.keystore.type", given.containsKey("ssl.keystore.key") ? "PEM" : "JKS");
        try {
            if (usesSasl()) {
                checkLogin();
            }
            AdminClientConfig.configDef().parse(properties);
        } catch (ConfigException malformed) {
            throw invalid(explain(malformed));
        }
    }

    private void checkLogin() {
        String mechanism = properties.getOrDefault(MECHANISM, GSSAPI);
        if (mechanism.equals(GSSAPI)) {
            String principal = properties.getOrDefault(PRINCIPAL, "");
            String keytab = properties.getOrDefault(KEYTAB, "");
            if (!principal.matches("[^\"\\\\$\\p{Cntrl}]+")
                    || !keytab.matches("[A-Za-z0-9+/]+={0,2}")
                    || keytab.length() % 4 != 0
                    || !properties.containsKey("sasl.kerberos.service.name")) {
                throw invalid(
                        "GSSAPI needs a principal, a keytab and sasl.kerberos.service.name; a ticket cache cannot be used");
            }

        } else if (!mechanism.matches("PLAIN|SCRAM-SHA-(256|512)")) {
            throw invalid(MECHANISM + " is " + Values.shown(mechanism)
                    + "; use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or GSSAPI");
        } else if (!PASSWORD_MODULE.matcher(properties.getOrDefault(JAAS, "")).matches() || !isWellFormed()) {
            throw invalid(
                    JAAS
                            + " is missing or malformed; write: org.apache.kafka.common.security.scram.ScramLoginModule required username=\"NAME\" password=\"PASSWORD\";");
        }
    }

    /** Kafka's own message may quote part of the password. */
    private boolean isWellFormed() {
        try {
            return JaasContext.loadClientContext(Map.of(JAAS, new Password(properties.get(JAAS))))
                            .configurationEntries()
                            .size()
                    == 1;
        } catch (IllegalArgumentException | KafkaException malformed) {
            return false;
        }
    }

    /** For one client. {@link #release} must follow. */
    AbstractConfig acquire() {
        Map<String, String> complete = new HashMap<>(properties);
        if (usesSasl() && properties.getOrDefault(MECHANISM, GSSAPI).equals(GSSAPI)) {
            complete.put(
                    JAAS,
                    "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true doNotPrompt=true keyTab=\""
                            + keytabFile.write(Base64.getDecoder().decode(properties.get(KEYTAB))) + "\" principal=\""
                            + properties.get(PRINCIPAL) + "\";");
        }
        return new AbstractConfig(AdminClientConfig.configDef(), complete, false);
    }

    void release() {
        keytabFile.delete();
    }

    private boolean usesSasl() {
        return properties
                .getOrDefault("security.protocol", "")
                .toUpperCase(Locale.ROOT)
                .contains("SASL");
    }

    /** The innermost reason, without secrets. */
    String explain(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause != null && cause.getMessage() != null
                ? explain(cause)
                : secrets.applyKnown(String.valueOf(failure.getMessage()));
    }

    private static LograftException invalid(String message) {
        return new LograftException(ErrorCode.INVALID_CONFIG, message);
    }
}
