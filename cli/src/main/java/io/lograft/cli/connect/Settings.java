package io.lograft.cli.connect;

import io.lograft.base.text.Property;
import io.lograft.base.text.TextFile;
import io.lograft.base.text.Values;
import io.lograft.cli.common.CommandFailure;
import io.lograft.cli.common.ExitCode;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.connect.api.ConnectClient;
import io.lograft.cli.connect.api.SecretMask;
import io.lograft.cli.output.Table;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Reads, completes and checks the settings that users give. */
final class Settings {
    private static final int FILE_BYTES_MAX = 1 << 20;

    private Settings() {}

    /** Reads a file, or standard input for {@code -}. */
    static TextFile read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory; give a configuration file");
        }
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new IOException(file + " is larger than 1 MiB; give a configuration file");
            }
            return TextFile.decode(file.toString(), bytes);
        }
    }

    /** As in Kafka, values are trimmed, quotes and {@code #} in them are data, and the last of repeated keys counts. */
    static Map<String, String> properties(TextFile file) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        for (Property property : Property.parseJavaProperties(file)) {
            String value = property.literal();
            settings.put(property.name(), value.isBlank() ? value : Values.strip(value));
        }
        return settings;
    }

    static Map<String, String> withDefaults(Map<String, String> given) {
        Map<String, String> config = new TreeMap<>(given);
        if (config.containsKey("errors.deadletterqueue.topic.name")) {
            // Kafka's default of 3 fails on fewer brokers.
            config.putIfAbsent("errors.deadletterqueue.topic.replication.factor", "-1");
        }
        return config;
    }

    /** Adds the defaults, and resolves a file connector's path for a worker on this host. */
    static Map<String, String> complete(Map<String, String> given, ConnectClient worker) {
        Map<String, String> config = withDefaults(given);
        String file = config.getOrDefault("file", "");
        if (worker.isLoopback()
                && config.getOrDefault("connector.class", "").contains("FileStream")
                && !file.isBlank()
                && !file.startsWith("${")) {
            // The worker has another working directory.
            config.put("file", new File(file.strip()).getAbsolutePath());
        }
        return config;
    }

    /** Fails with the invalid settings by key, which also go to standard output if that is JSON. */
    static void requireValid(Map<String, String> config, ConnectClient worker, OutputOption output)
            throws CommandFailure {
        Map<String, String> errors = new TreeMap<>(worker.validate(config));
        config.forEach((key, value) -> {
            if (value.contains(SecretMask.MASK) && !key.startsWith("transforms.")) {
                errors.put(key, "is masked; give the real value");
            }
        });
        if (config.getOrDefault("name", "").matches("(?s).*[/\\\\%].*|\\.\\.?")) {
            errors.put("name", "cannot be used in the REST API's paths; avoid /, \\, % and names of only dots");
        }
        if (errors.isEmpty()) {
            return;
        }
        if (output.json()) {
            Reports.json(Map.of("valid", false, "errors", errors));
        }
        StringBuilder message = new StringBuilder("invalid settings; nothing was created or changed:");
        errors.forEach(
                (key, error) -> message.append("\n  ").append(Table.printable(key + ": " + error.replace('\n', ' '))));
        throw new CommandFailure(ExitCode.FAILED, message.toString());
    }
}
