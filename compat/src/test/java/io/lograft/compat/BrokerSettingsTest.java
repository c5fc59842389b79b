package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.junit.LograftCluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Kafka's admin client finds, sets and reads back the broker settings that provisioning tools use. */
class BrokerSettingsTest {
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final ConfigResource CLUSTER = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static LograftCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = LograftCluster.start(
                1,
                Map.of(
                        "log.roll.hours",
                        "2",
                        "offsets.retention.minutes",
                        "120",
                        "group.consumer.session.timeout.ms",
                        "60s",
                        "connections.max.idle.ms",
                        "-1"));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void aGroupsDefaultsAreTheBrokersOptions() throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "orders");
        assertEquals("60000", describe(group).get("consumer.session.timeout.ms").value());
        set(group, "consumer.session.timeout.ms", "50000");
        assertEquals("50000", describe(group).get("consumer.session.timeout.ms").value());
    }

    @Test
    void aBrokerListsKafkasKeysWithTypedValues() throws Exception {
        Config config = describe(BROKER);
        Map.of(
                        "broker.id", "1",
                        "message.max.bytes", "1048588",
                        "min.insync.replicas", "1",
                        "default.replication.factor", "1",
                        "offsets.retention.minutes", "120",
                        "delete.topic.enable", "true",
                        "scrub.rate.bytes", "1048576",
                        "advertised.listeners", "PLAINTEXT://" + cluster.bootstrapServers(),
                        "inter.broker.protocol.version", "4.3-IV0")
                .forEach((key, value) -> assertEquals(value, config.get(key).value(), key));
        assertNull(config.get("tls.certificate").value());
        for (ConfigEntry entry : config.entries()) {
            String value = Objects.requireNonNullElse(entry.value(), "");
            boolean typed = switch (entry.type()) {
                case INT, LONG -> value.matches("-?\\d+");
                case BOOLEAN -> entry.value() == null || value.matches("true|false");
                case UNKNOWN -> false;
                default -> !value.contains(" ");
            };
            assertTrue(typed, entry::toString);
        }
        assertEquals(
                30,
                admin.describeFeatures()
                        .featureMetadata()
                        .get()
                        .finalizedFeatures()
                        .get("metadata.version")
                        .maxVersionLevel());
    }

    @Test
    void aTopicInheritsFromTheClusterAndFromTheOptions() throws Exception {
        set(CLUSTER, "log.retention.ms", "-1");
        await().until(() -> describe(BROKER).get("log.roll.ms").value().equals("7200000"));
        Config created = admin.createTopics(List.of(new NewTopic("ledger", 1, (short) 1)))
                .config("ledger")
                .get();

        for (Config config : List.of(created, describe(new ConfigResource(ConfigResource.Type.TOPIC, "ledger")))) {
            assertEquals("-1", config.get("retention.ms").value());
            assertEquals(
                    ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
                    config.get("retention.ms").source());
            assertEquals("7200000", config.get("segment.ms").value());
            assertEquals(
                    ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG,
                    config.get("segment.ms").source());
        }
        assertEquals(
                List.of("log.retention.ms"),
                describe(CLUSTER).entries().stream().map(ConfigEntry::name).toList());
    }

    @Test
    void aSettingIsReadBackAsItWasSetOrRefused() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "images");
        admin.createTopics(List.of(new NewTopic(topic.name(), 1, (short) 1)))
                .all()
                .get();
        set(topic, "max.message.bytes", "10485760");
        set(topic, "segment.bytes", "2147483647");
        set(BROKER, "leader.replication.throttled.rate", "1");
        set(BROKER, "max.connections", "5000");

        assertEquals("10485760", describe(topic).get("max.message.bytes").value());
        assertEquals("2147483647", describe(topic).get("segment.bytes").value());
        assertEquals(
                "1", describe(BROKER).get("leader.replication.throttled.rate").value());
        assertEquals("5000", describe(BROKER).get("max.connections").value());
        ExecutionException refused =
                assertThrows(ExecutionException.class, () -> set(topic, "max.message.bytes", "104857600"));
        assertInstanceOf(InvalidConfigurationException.class, refused.getCause());
    }

    private static void set(ConfigResource resource, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private static Config describe(ConfigResource resource) throws Exception {
        return admin.describeConfigs(List.of(resource)).all().get().get(resource);
    }
}
