package io.lograft.connect.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.api.Test;

class TopicSettingsTest {
    private static final String AFTER = "message.timestamp.after.max.ms";
    private static final String POLICY = "cleanup.policy";
    private static final String TIERED = "remote.storage.enable";
    private static final String DELETES = "remote.log.delete.on.disable";
    private static final Config COMPACTED = defaults(Map.of(POLICY, "compact"));
    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);

    private static Config defaults(Map<String, String> values) {
        return new Config(values.entrySet().stream()
                .map(value -> new ConfigEntry(
                        value.getKey(),
                        value.getValue(),
                        ConfigEntry.ConfigSource.DEFAULT_CONFIG,
                        false,
                        false,
                        List.of(),
                        ConfigEntry.ConfigType.STRING,
                        null))
                .toList());
    }

    @Test
    void aDefaultIsCopiedIfTheTargetHasAnother() {
        Map<String, String> settings = TopicSettings.atSwitch(
                defaults(Map.of(
                        "retention.bytes", "-1", "segment.ms", "5", "min.insync.replicas", "1", AFTER, UNLIMITED)),
                defaults(Map.of(
                        "retention.bytes", "1000", "segment.ms", "5", "min.insync.replicas", "2", AFTER, UNLIMITED)),
                Map.of());

        assertEquals(
                Map.of("retention.bytes", "-1", AFTER, UNLIMITED, "message.timestamp.before.max.ms", UNLIMITED),
                settings);
    }

    @Test
    void theTimestampBoundOfAnOldKafkaIsTranslated() {
        Config old = defaults(Map.of("message.timestamp.difference.max.ms", "5000"));

        assertEquals(
                "5000",
                TopicSettings.atSwitch(old, defaults(Map.of()), Map.of()).get(AFTER));
    }

    @Test
    void aCompactedTopicLosesNothingWhileCompactionIsOff() {
        Config copy = defaults(Map.of("cleanup.policy", "delete"));

        Map<String, String> compacted =
                TopicSettings.whileCopying(defaults(Map.of("cleanup.policy", "compact")), copy, Map.of(), 1);
        Map<String, String> both =
                TopicSettings.whileCopying(defaults(Map.of("cleanup.policy", "compact,delete")), copy, Map.of(), 1);

        assertEquals(
                List.of("delete", "-1", "-1"),
                List.of(
                        compacted.get("cleanup.policy"),
                        compacted.get("retention.ms"),
                        compacted.get("retention.bytes")));
        assertEquals("delete", both.get("cleanup.policy"));
        assertEquals("-1", both.get("retention.bytes"));
        assertFalse(both.containsKey("retention.ms"));
    }

    @Test
    void aCompactedCopyIsTieredOnlyAtTheSwitch() {
        assertTieredOnlyWhileCompacted(Map.of(POLICY, "delete", TIERED, "false"), Map.of(TIERED, "true"));
        assertTieredOnlyWhileCompacted(Map.of(POLICY, "compact", TIERED, "true"), Map.of());
    }

    private static void assertTieredOnlyWhileCompacted(Map<String, String> first, Map<String, String> given) {
        Map<String, String> copy = new HashMap<>(first);
        // Writes can resume on Kafka after a switch.
        for (int switches = 0; switches < 2; switches++) {
            copy.putAll(TopicSettings.whileCopying(COMPACTED, defaults(copy), given, 1));
            assertEquals(
                    List.of("delete", "false", "true"),
                    Stream.of(POLICY, TIERED, DELETES).map(copy::get).toList());
            assertTrue(TopicSettings.isRelaxed(COMPACTED, defaults(copy), given, 1));

            copy.putAll(TopicSettings.atSwitch(COMPACTED, defaults(copy), given));
            assertEquals(
                    List.of("compact", "true", "false"),
                    Stream.of(POLICY, TIERED, DELETES).map(copy::get).toList());
        }
    }

    @Test
    void tieringIsLeftAloneWhereItIsUnusedOrMayHoldTheOnlyCopyOfRecords() {
        for (String tiered : List.of("false", "true")) {
            Config copy = defaults(Map.of(POLICY, "delete", TIERED, tiered));

            assertFalse(TopicSettings.whileCopying(COMPACTED, copy, Map.of(), 1).containsKey(TIERED));
            assertFalse(TopicSettings.atSwitch(COMPACTED, copy, Map.of()).containsKey(TIERED));
        }
    }

    @Test
    void aCopyIsRelaxedUntilItHasItsFinalSettings() {
        Map<String, String> kafka = Map.of(
                "cleanup.policy",
                "compact,delete",
                "retention.bytes",
                "1000",
                "max.message.bytes",
                "100",
                "message.timestamp.type",
                "CreateTime");
        Config original = defaults(kafka);
        Map<String, String> copy = new HashMap<>(kafka);

        copy.putAll(TopicSettings.whileCopying(original, defaults(copy), Map.of(), 999));
        assertTrue(TopicSettings.isRelaxed(original, defaults(copy), Map.of(), 999));

        copy.putAll(TopicSettings.atSwitch(original, defaults(copy), Map.of()));
        assertFalse(TopicSettings.isRelaxed(original, defaults(copy), Map.of(), 999));
        assertEquals("1000", copy.get("retention.bytes"));
    }
}
