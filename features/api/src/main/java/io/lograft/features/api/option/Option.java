package io.lograft.features.api.option;

import io.lograft.metadata.op.ConfigKey;
import io.lograft.metadata.op.ConfigType;
import java.util.Locale;

/**
 * One option of a node, declared once.
 *
 * @param name as written in the file, for example {@code client.port}
 * @param type how its text is read, with the range
 * @param defaultText the default as one would write it; null if the default follows from other options
 * @param defaultMeaning what the default is, in words, where {@code defaultText} is null; else empty
 * @param dynamic whether it can be changed while the node runs
 * @param description one sentence
 * @param <T> the value's Java type
 */
public record Option<T>(
        String name,
        OptionType<T> type,
        String defaultText,
        String defaultMeaning,
        boolean dynamic,
        String description) {
    /** What every environment variable that sets an option begins with. */
    public static final String ENVIRONMENT_PREFIX = "LOGRAFT_";

    /** An option with a fixed default, read once at start. */
    public static <T> Option<T> fixed(String name, OptionType<T> type, String defaultText, String description) {
        return new Option<>(name, type, defaultText, "", false, description);
    }

    /** An option whose default follows from other options, read once at start. */
    public static <T> Option<T> derived(String name, OptionType<T> type, String defaultMeaning, String description) {
        return new Option<>(name, type, null, defaultMeaning, false, description);
    }

    /** The size of a memory pool, read once at start. A {@link MemoryShare} gives its default. */
    public static Option<Long> pool(String name, long minBytes, long maxBytes, String description) {
        return derived(name, OptionTypes.bytes(minBytes, maxBytes), "", description);
    }

    /** The size of a memory pool that can be changed while the node runs. */
    public static Option<Long> livePool(ConfigKey key) {
        return new Option<>(key.name(), liveBytes(key).type(), null, "", true, key.description());
    }

    /** A whole number that can be changed while the node runs. */
    public static Option<Integer> liveInteger(ConfigKey key) {
        ConfigType.Whole range = (ConfigType.Whole) key.type();
        OptionType<Integer> type = OptionTypes.integer((int) range.min(), (int) range.max());
        return new Option<>(key.name(), type, key.defaultValue(), "", true, key.description());
    }

    /** A time in ms that can be changed while the node runs. */
    public static Option<Long> liveMillis(ConfigKey key) {
        ConfigType.Whole range = (ConfigType.Whole) key.type();
        OptionType<Long> type = OptionTypes.millis(range.min(), range.max());
        return new Option<>(key.name(), type, key.defaultValue(), "", true, key.description());
    }

    /** A size in bytes that can be changed while the node runs. */
    public static Option<Long> liveBytes(ConfigKey key) {
        ConfigType.Whole range = (ConfigType.Whole) key.type();
        String byDefault = OptionTypes.shown(Long.parseLong(key.defaultValue()));
        return new Option<>(
                key.name(), OptionTypes.bytes(range.min(), range.max()), byDefault, "", true, key.description());
    }

    /** The environment variable that sets it: {@code client.port} is {@code LOGRAFT_CLIENT_PORT}. */
    public String environmentName() {
        return ENVIRONMENT_PREFIX + name.toUpperCase(Locale.ROOT).replace('.', '_');
    }
}
