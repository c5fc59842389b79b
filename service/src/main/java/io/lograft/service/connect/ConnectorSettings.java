package io.lograft.service.connect;

import io.lograft.security.SecretMask;
import io.lograft.service.command.CommandFailure;
import java.util.Map;
import java.util.TreeMap;

/** Lograft's defaults and checks for a connector's settings. */
public final class ConnectorSettings {
    private ConnectorSettings() {}

    public static Map<String, String> withDefaults(Map<String, String> given) {
        Map<String, String> config = new TreeMap<>(given);
        if (config.containsKey("errors.deadletterqueue.topic.name")) {
            // Kafka's default of 3 fails on fewer brokers.
            config.putIfAbsent("errors.deadletterqueue.topic.replication.factor", "-1");
        }
        return config;
    }

    /** The invalid settings by key. */
    public static Map<String, String> errors(Map<String, String> config, ConnectClient worker) throws CommandFailure {
        Map<String, String> errors = new TreeMap<>(worker.validate(config));
        config.forEach((key, value) -> {
            if (SecretMask.isMasked(key, value)) {
                errors.put(key, "is masked; give the real value");
            }
        });
        if (config.getOrDefault("connector.class", "").contains("FileStream")
                && config.getOrDefault("file", "").isBlank()) {
            errors.put(
                    "file",
                    "is missing, so the connector would use the worker's standard input or output; name a file");
        }
        if (config.getOrDefault("name", "").matches("(?s).*[/\\\\%].*|\\.\\.?")) {
            errors.put("name", "cannot be used in the REST API's paths; avoid /, \\, % and names of only dots");
        }
        return errors;
    }
}
