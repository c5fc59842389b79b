package io.lograft.cli.link;

import io.lograft.base.text.Property;
import io.lograft.base.text.TextFile;
import io.lograft.cli.common.InputFile;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.KeyMaterial;
import io.lograft.service.command.CommandConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns a Kafka client's properties file into what brokers accept for a source: its security settings, with the content of the files that they name. */
final class SourceConfig {
    private static final String JAAS = "sasl.jaas.config";
    private static final String REGISTRY = "schema.registry.";

    private SourceConfig() {}

    static Map<String, String> read(@Nullable Path file) throws IOException {
        if (file == null) {
            return Map.of();
        }
        TextFile text = InputFile.read(file);
        Map<String, String> properties = new TreeMap<>(
                new CommandConfig(file.toString(), Property.parseJavaProperties(text)).securityProperties());
        properties.putIfAbsent("security.protocol", "PLAINTEXT");
        inlineKeyStores(properties);
        inlineLogin(properties);
        Map<String, String> registryTls = new TreeMap<>();
        InputFile.properties(text).forEach((key, value) -> {
            if (key.equals("schema.registry.url") || key.equals("basic.auth.user.info")) {
                properties.put(key, value);
            } else if (key.startsWith(REGISTRY + "ssl.")) {
                registryTls.put(key.substring(REGISTRY.length()), value);
            }
        });
        if (!registryTls.isEmpty()) {
            // The brokers refuse what they cannot honour.
            registryTls.put("security.protocol", "SSL");
            inlineKeyStores(registryTls);
            registryTls.remove("security.protocol");
            registryTls.forEach((key, value) -> properties.put(REGISTRY + key, value));
        }
        return properties;
    }

    private static void inlineKeyStores(Map<String, String> properties) {
        Map<String, String> asTls = new TreeMap<>(properties);
        asTls.put("security.protocol", "SSL");
        boolean trustsOwn = properties.keySet().stream()
                .anyMatch(key -> key.matches("ssl\\.(truststore\\.(location|certificates)|ca\\.location)"));
        properties.keySet().removeIf(key -> key.matches("ssl\\.(truststore|keystore|key|ca|certificate)\\..*"));
        if (properties
                .getOrDefault("security.protocol", "")
                .toUpperCase(Locale.ROOT)
                .endsWith("SSL")) {
            KeyMaterial keys = Objects.requireNonNull(
                            ClientSecurity.fromProperties(asTls).tls())
                    .material();
            if (trustsOwn) {
                properties.put("ssl.truststore.certificates", pem(keys.trusted()));
            }
            keys.own()
                    .ifPresent(own -> properties.putAll(Map.of(
                            "ssl.keystore.key", own.keyPem(), "ssl.keystore.certificate.chain", pem(keys.chain()))));
        }
    }

    private static String pem(List<X509Certificate> certificates) {
        return certificates.stream().map(CertifiedKey::pem).collect(Collectors.joining());
    }

    private static void inlineLogin(Map<String, String> properties) throws IOException {
        Map<String, String> module = ClientSecurity.jaasOptions(properties.getOrDefault(JAAS, ""));
        if (module.containsKey("keyTab")) {
            properties.remove(JAAS);
            properties.put(
                    "sasl.kerberos.keytab",
                    Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(module.get("keyTab")))));
            properties.put("sasl.kerberos.principal", module.getOrDefault("principal", ""));
            properties.putIfAbsent("sasl.kerberos.service.name", module.getOrDefault("serviceName", "kafka"));
        }
    }
}
