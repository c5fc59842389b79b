package io.lograft.kafka.config;

import io.lograft.base.text.Quantity;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.kafka.wire.KafkaVersion;
import io.lograft.metadata.op.Limits;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Adds the broker settings that Kafka's tools look for to Lograft's own. Pure. */
final class BrokerKeys {
    /** Kafka's names of settings that can be changed, and Lograft's. */
    private static final Map<String, String> DYNAMIC =
            Map.of("max.connections", "connections.max", "max.connections.per.ip", "connections.per.ip.max");

    private static final Map<String, String> READ_ONLY = Map.ofEntries(
            Map.entry("broker.id", "node.id"),
            Map.entry("broker.rack", "rack"),
            Map.entry("process.roles", "roles"),
            Map.entry("log.dirs", "data.dirs"),
            Map.entry("metadata.log.dir", "metadata.dir"),
            Map.entry("controller.quorum.voters", "quorum.voters"),
            Map.entry("connections.max.idle.ms", "connection.idle.max.ms"),
            Map.entry("broker.session.timeout.ms", "session.timeout.ms"),
            Map.entry("broker.heartbeat.interval.ms", "heartbeat.interval.ms"),
            Map.entry("replica.fetch.max.bytes", "message.max.bytes"),
            Map.entry("transaction.state.log.min.isr", "min.insync.replicas"),
            Map.entry("transaction.state.log.num.partitions", "offsets.topic.num.partitions"),
            Map.entry("transaction.state.log.replication.factor", "offsets.topic.replication.factor"));

    private static final List<ConfigEntry> FIXED = List.of(
            fixed("inter.broker.protocol.version", "string", KafkaVersion.METADATA),
            fixed("log.message.format.version", "string", "3.0-IV1"),
            fixed("log.cleaner.enable", "boolean", "true"),
            fixed("controlled.shutdown.enable", "boolean", "true"),
            fixed("group.coordinator.rebalance.protocols", "list", "classic,consumer"),
            fixed("offset.metadata.max.bytes", "int", Integer.toString(GroupLimits.METADATA_BYTES)));

    private static final long MS_PER_MINUTE = 60_000;

    private BrokerKeys() {}

    /** The name under which a setting is stored. */
    static String ownName(String name) {
        return DYNAMIC.getOrDefault(name, name);
    }

    /** The entries of a broker or of the cluster, with Kafka's names beside Lograft's, sorted. */
    static List<ConfigEntry> complete(List<ConfigEntry> own, int brokers) {
        Map<String, ConfigEntry> entries = new TreeMap<>();
        own.forEach(entry -> entries.put(entry.getName(), resolved(entry, brokers)));
        DYNAMIC.forEach((name, same) -> copy(entries, same, entry -> entry.setName(name)));
        READ_ONLY.forEach((name, same) -> copy(entries, same, entry -> readOnly(entry, name)));
        copy(
                entries,
                "offsets.retention.ms",
                entry -> readOnly(entry, "offsets.retention.minutes")
                        .setType("int")
                        .setValue(minutes(entry.getValue()))
                        .setDefaultValue(minutes(entry.getDefaultValue())));
        FIXED.forEach(entry -> entries.put(entry.getName(), entry));
        return List.copyOf(entries.values());
    }

    /** Tools take a replication factor literally, and Kafka has no automatic one. */
    private static ConfigEntry resolved(ConfigEntry entry, int brokers) {
        if (!entry.getName().endsWith("replication.factor")
                || entry.getSource() != ConfigSource.CONFIG_SOURCE_DEFAULT) {
            return entry;
        }
        String factor = Integer.toString(Math.max(1, Math.min(Limits.AUTOMATIC_FACTOR_MAX, brokers)));
        return entry.toBuilder().setValue(factor).setDefaultValue(factor).build();
    }

    private static void copy(Map<String, ConfigEntry> entries, String name, UnaryOperator<ConfigEntry.Builder> change) {
        ConfigEntry original = entries.get(name);
        if (original != null) {
            ConfigEntry copy = change.apply(original.toBuilder()).build();
            entries.put(copy.getName(), copy);
        }
    }

    /** Not reported as dynamic, because a tool could not delete it. */
    private static ConfigEntry.Builder readOnly(ConfigEntry.Builder entry, String name) {
        return entry.setName(name)
                .setReadOnly(true)
                .setIsSet(false)
                .setSource(
                        entry.getSource() == ConfigSource.CONFIG_SOURCE_DEFAULT
                                ? entry.getSource()
                                : ConfigSource.CONFIG_SOURCE_FILE);
    }

    /** A broker of an older release may report the value with a unit. */
    private static String minutes(String ms) {
        return Long.toString(Quantity.MILLIS.parse(ms) / MS_PER_MINUTE);
    }

    private static ConfigEntry fixed(String name, String type, String value) {
        return ConfigEntry.newBuilder()
                .setName(name)
                .setType(type)
                .setValue(value)
                .setDefaultValue(value)
                .setReadOnly(true)
                .setSource(ConfigSource.CONFIG_SOURCE_DEFAULT)
                .setDescription("Reported for Kafka's tools.")
                .build();
    }
}
