package io.lograft.service.command;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.real.TextFiles;
import io.lograft.base.text.Property;
import io.lograft.base.text.Values;
import io.lograft.security.ClientSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The bootstrap servers and security settings among a Kafka client's properties. Other properties are ignored. */
@NullMarked
public final class CommandConfig {
    public static final CommandConfig NONE = new CommandConfig("", List.of());

    private static final String PROTOCOL = "security.protocol";
    private static final String PLAINTEXT = "PLAINTEXT";

    /** In secrets and inline PEM, quotes and {@code #} are data, as they are for Kafka. */
    private static final Pattern LITERAL =
            Pattern.compile(".*\\.(password|username|secret|config|key|chain|certificates)");

    private final String origin;
    private final Map<String, String> settings = new TreeMap<>();
    private final Set<String> ignored = new TreeSet<>();
    private @Nullable String servers;

    /** Takes the last of repeated properties; {@code origin} names their source in messages. */
    public CommandConfig(String origin, Collection<Property> properties) {
        this.origin = origin;
        for (Property property : properties) {
            String key = property.key();
            if (key.equals("bootstrap.servers")) {
                servers = property.value().isEmpty() ? null : property.value();
            } else if (isSecuritySetting(key)) {
                settings.put(key, LITERAL.matcher(key).matches() ? Values.strip(property.literal()) : property.value());
            } else {
                ignored.add(key);
            }
        }
        if (!settings.containsKey(PROTOCOL)) {
            properties.forEach(CommandConfig::refuseMisspelledProtocol);
        }
    }

    public static CommandConfig read(Path file) throws IOException {
        return new CommandConfig(file.toString(), Property.parseJavaProperties(TextFiles.readConfig(file)));
    }

    /** The addresses of a comma-separated list; IllegalArgumentException if it names none, or one is malformed. */
    public static List<Address> addresses(String list) {
        List<Address> addresses = new ArrayList<>();
        for (String text : list.split(",", -1)) {
            if (!text.isBlank()) {
                addresses.add(Address.parse(text.strip()));
            }
        }
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("'" + list + "' names no address");
        }
        return addresses;
    }

    public static boolean isSecuritySetting(String key) {
        return key.equals(PROTOCOL) || key.startsWith("ssl.") || key.startsWith("sasl.");
    }

    /** Ignoring such a setting would send in plaintext what the user meant to encrypt. */
    private static void refuseMisspelledProtocol(Property property) {
        if (property.key().replaceAll("[_-]", ".").endsWith(PROTOCOL)
                && !property.value().equalsIgnoreCase(PLAINTEXT)) {
            throw new LograftException(
                    ErrorCode.INVALID_CONFIG,
                    property.where() + ": " + property.name() + " is not a client property; write " + PROTOCOL + "="
                            + property.value());
        }
    }

    public String origin() {
        return origin;
    }

    /** Whether the properties set this one, which has no effect on commands. */
    public boolean ignores(String key) {
        return ignored.contains(key);
    }

    /** The value of {@code bootstrap.servers}, if there is one. */
    public @Nullable String servers() {
        return servers;
    }

    /** Whether there is any security setting, even if it selects plaintext. */
    public boolean hasSecuritySettings() {
        return !settings.isEmpty();
    }

    /** The properties {@code security.protocol}, {@code ssl.*} and {@code sasl.*}; empty for plaintext. */
    public Map<String, String> securityProperties() {
        return settings.getOrDefault(PROTOCOL, PLAINTEXT)
                        .toUpperCase(Locale.ROOT)
                        .equals(PLAINTEXT)
                ? Map.of()
                : Collections.unmodifiableMap(settings);
    }

    /** Loads the certificates and keys that the properties name. */
    public ClientSecurity security() {
        try {
            return ClientSecurity.fromProperties(securityProperties());
        } catch (LograftException invalid) {
            throw new LograftException(invalid.code(), origin + ": " + invalid.getMessage(), invalid);
        }
    }
}
