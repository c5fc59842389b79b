package io.lograft.cli.credentials;

import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds a properties file for {@code --command-config} that Kafka's Java clients and tools also accept. */
public final class ClientConfigFile {
    private final Map<String, String> properties = new LinkedHashMap<>();

    public ClientConfigFile with(String name, String value) {
        properties.put(name, value);
        return this;
    }

    public ClientConfigFile withPassword(String user, String password) {
        return with("security.protocol", "SASL_SSL")
                .with("sasl.mechanism", "SCRAM-SHA-512")
                .with(
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=" + quoted(user)
                                + " password=" + quoted(password) + ";");
    }

    /** The certificates and the key are inline, so the file works on any machine. */
    ClientConfigFile withCertificate(CertifiedKey own, CertifiedKey ca) {
        return with("security.protocol", "SSL")
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.certificates", ca.certificatePem().strip())
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.certificate.chain", own.certificatePem().strip())
                .with("ssl.keystore.key", own.keyPem().strip());
    }

    /** Replaces the file atomically; only its owner can read it. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder("# Contains credentials. Use it with --command-config.\n");
        properties.forEach((name, value) ->
                text.append(name).append('=').append(escaped(value)).append('\n'));
        PrivateFiles.write(file, text.toString());
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** ASCII only, since Kafka reads the file as Latin-1. */
    private static String escaped(String value) {
        StringBuilder text = new StringBuilder();
        value.chars()
                .forEach(next -> text.append(
                        switch (next) {
                            case '\\' -> "\\\\";
                            case '\n' -> "\\n\\\n  ";
                            default ->
                                next < ' ' || next > '~'
                                        ? "\\u" + HexFormat.of().toHexDigits((char) next)
                                        : Character.toString(next);
                        }));
        return text.toString();
    }
}
