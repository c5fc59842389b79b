package io.lograft.sql.connector;

import io.lograft.security.tls.PrivateFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.FileConfigProvider;

/** Keeps the server's security properties out of Flink's jobs: they refer to a file, which each Kafka client reads when it is made. */
public final class CredentialsFile extends FileConfigProvider {
    private static final String NAME = "lograft";
    private static final Pattern REFERENCE = ConfigTransformer.DEFAULT_PATTERN;

    private String file = "";

    /** Writes the security properties to an owner-only file, and returns client properties that refer to it. */
    public static Map<String, String> write(Path file, Map<String, String> client) throws IOException {
        Map<String, String> referring = new TreeMap<>(client);
        Properties secrets = new Properties();
        client.forEach((name, value) -> {
            // Kafka does not resolve a reference to another reference.
            if (name.matches("(ssl|sasl|schema\\.registry|basic\\.auth)\\..*")
                    && !REFERENCE.matcher(value).find()) {
                secrets.setProperty(name, value);
                referring.put(name, "${" + NAME + ":" + name + "}");
            }
        });
        if (secrets.isEmpty()) {
            return client;
        }
        StringWriter text = new StringWriter();
        secrets.store(text, "Written by the SQL server when it starts, and read by its Flink jobs.");
        PrivateFiles.write(file, text.toString());
        referring.merge("config.providers", NAME, (others, own) -> others + "," + own);
        referring.put("config.providers." + NAME + ".class", CredentialsFile.class.getName());
        referring.put("config.providers." + NAME + ".param.file", file.toString());
        return referring;
    }

    @Override
    public void configure(Map<String, ?> parameters) {
        super.configure(parameters);
        file = String.valueOf(parameters.get("file"));
    }

    @Override
    public ConfigData get(String unused, Set<String> keys) {
        return super.get(file, keys);
    }
}
