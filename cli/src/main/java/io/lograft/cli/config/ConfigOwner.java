package io.lograft.cli.config;

import io.lograft.client.Admin;
import io.lograft.client.ConfigSetting;
import io.lograft.client.ConfigTarget;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Whose settings are meant.
 *
 * @param type {@code topic}, {@code broker}, {@code cluster} or {@code broker-logger}, as Kafka calls the log levels of a broker
 * @param name the topic's name, the broker's id, or empty
 * @param settings how they are read and changed
 */
public record ConfigOwner(String type, String name, Settings settings) {
    /** The settings of one owner. */
    public interface Settings {
        CompletableFuture<List<ConfigSetting>> describe(Admin admin);

        CompletableFuture<Void> alter(
                Admin admin, Map<String, String> set, Collection<String> removed, boolean validateOnly);
    }

    public static ConfigOwner topic(String name) {
        return new ConfigOwner("topic", name, new InMetadata(ConfigTarget.topic(name)));
    }

    public static ConfigOwner group(String name) {
        return new ConfigOwner("group", name, new InMetadata(ConfigTarget.group(name)));
    }

    public static ConfigOwner broker(int id) {
        return new ConfigOwner("broker", Integer.toString(id), new InMetadata(ConfigTarget.broker(id)));
    }

    public static ConfigOwner cluster() {
        return new ConfigOwner("cluster", "", new InMetadata(ConfigTarget.cluster()));
    }

    public static ConfigOwner brokerLoggers(int id) {
        return new ConfigOwner("broker-logger", Integer.toString(id), new LogLevels(id));
    }

    @Override
    public String toString() {
        return name.isEmpty() ? "the " + type : type + " " + name;
    }

    private record InMetadata(ConfigTarget target) implements Settings {
        @Override
        public CompletableFuture<List<ConfigSetting>> describe(Admin admin) {
            return admin.describeConfig(target);
        }

        @Override
        public CompletableFuture<Void> alter(
                Admin admin, Map<String, String> set, Collection<String> removed, boolean validateOnly) {
            return validateOnly ? admin.validateConfig(target, set, removed) : admin.alterConfig(target, set, removed);
        }
    }

    private record LogLevels(int broker) implements Settings {
        @Override
        public CompletableFuture<List<ConfigSetting>> describe(Admin admin) {
            return admin.describeLogLevels(broker);
        }

        @Override
        public CompletableFuture<Void> alter(
                Admin admin, Map<String, String> set, Collection<String> removed, boolean validateOnly) {
            return validateOnly
                    ? admin.validateLogLevels(broker, set, removed)
                    : admin.alterLogLevels(broker, set, removed);
        }
    }
}
