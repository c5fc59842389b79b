package io.lograft.server.options;

import io.lograft.base.Address;
import io.lograft.features.api.option.Option;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes a node's options for programs: numbers without units, and resolved values in place of the rules that derive them. */
@NullMarked
final class PlainOptions {
    private PlainOptions() {}

    static List<ConfigEntry> of(NodeOptions options, List<ConfigEntry> forPeople) {
        Map<String, Object> derived = derived(options);
        return forPeople.stream()
                .map(entry -> plain(options, entry, derived.get(entry.getName())))
                .toList();
    }

    private static ConfigEntry plain(NodeOptions options, ConfigEntry entry, @Nullable Object derived) {
        Option<?> option = NodeOptions.TABLE.find(entry.getName()).orElseThrow();
        Object parsed = options.memory().bytes(option).isPresent()
                ? options.get(option)
                : options.find(option).orElse(null);
        boolean scalar = parsed instanceof Number || parsed instanceof Boolean;
        Object value = scalar ? parsed : derived != null ? derived : parsed != null ? entry.getValue() : null;
        String text = value == null ? "" : value.toString();
        boolean byDefault = entry.getSource() == ConfigSource.CONFIG_SOURCE_DEFAULT;
        Object fixedDefault = option.defaultText() == null ? "" : option.type().parse(option.defaultText());
        return entry.toBuilder()
                .setValue(text)
                .setAbsent(value == null)
                .setDefaultValue(
                        byDefault
                                ? text
                                : fixedDefault instanceof Number
                                        ? fixedDefault.toString()
                                        : Objects.requireNonNullElse(option.defaultText(), ""))
                .setType(type(option))
                .build();
    }

    private static String type(Option<?> option) {
        return switch (option.type().name()) {
            case "int", "long", "boolean", "list" -> option.type().name();
            case "bytes" -> "long";
            case "paths" -> "list";
            default -> "string";
        };
    }

    private static Map<String, Object> derived(NodeOptions options) {
        String protocol = SecurityOptions.requiresTls(options) ? "SSL://" : "PLAINTEXT://";
        Map<String, Object> derived = new HashMap<>(Map.of(
                "quorum.voters",
                options.voters(),
                "data.dir",
                options.dataDir(),
                "metadata.dir",
                options.metadataDir(),
                "data.dirs",
                options.dataDirs().stream().map(Path::toString).collect(Collectors.joining(",")),
                "advertised.host",
                options.clientAddress().host(),
                "advertised.port",
                options.clientAddress().port(),
                "data.loops",
                options.dataLoops(),
                "message.bytes.max",
                LimitOptions.messageBytesMax(options),
                "acl.enable",
                SecurityOptions.enforcesAcls(options)));
        Map.of(
                        "listeners",
                        new Address(options.bindAddress(), options.clientPort()),
                        "advertised.listeners",
                        options.clientAddress())
                .forEach((name, address) -> {
                    if (options.source(NodeOptions.TABLE.find(name).orElseThrow())
                            .isEmpty()) {
                        derived.put(name, protocol + address);
                    }
                });
        return derived;
    }
}
