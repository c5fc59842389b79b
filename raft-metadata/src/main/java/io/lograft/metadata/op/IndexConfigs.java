package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.batch.MessageIds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The settings of a topic's message IDs and key index. Pure. */
@NullMarked
public final class IndexConfigs {
    public static final String KEY_INDEX = "key.index.enable";
    private static final String WINDOW_MS = "message.id.window.ms";

    static final List<ConfigKey> TOPIC = List.of(
            new ConfigKey(
                    WINDOW_MS,
                    Long.toString(MessageIds.WINDOW_MS_DEFAULT),
                    new ConfigType.Whole(10_000, MessageIds.WINDOW_MS_MAX, false),
                    "For this many ms after a record was written, another with the same message ID is recognized as its repeat."),
            new ConfigKey(
                    KEY_INDEX,
                    "false",
                    KafkaConfigs.SWITCH,
                    "Each replica keeps an index of the keys on its disk, for ReadKey and expected_key_offset. Partitions cannot be added meanwhile."));

    private IndexConfigs() {}

    public static long windowMs(Map<String, String> configs) {
        String set = configs.get(WINDOW_MS);
        return set == null ? MessageIds.WINDOW_MS_DEFAULT : Long.parseLong(set);
    }

    public static boolean hasKeyIndex(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.get(KEY_INDEX));
    }

    static boolean has(String name) {
        return name.equals(KEY_INDEX) || name.equals(WINDOW_MS);
    }

    /** Refuses an index for a topic that may still have records from before its last growth. A mirror follows its source. */
    static Outcome checkChange(TopicImage before, ClusterImage after, long nowMs) {
        Map<String, String> configs =
                Objects.requireNonNull(after.topic(before.id())).configs();
        if (!hasKeyIndex(configs)
                || hasKeyIndex(before.configs())
                || before.growths().isEmpty()
                || !after.links().ownerOf(before.id()).isEmpty()) {
            return Outcome.DONE;
        }
        TopicSettings settings = TopicSettings.of(configs);
        long grownAtMs = before.growths().get(before.growths().size() - 1).getAtMs();
        return settings.delete() && settings.retentionMs() >= 0 && nowMs - grownAtMs > settings.retentionMs()
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.INVALID_CONFIG,
                        "topic '" + before.name() + "' has got more partitions at " + Instant.ofEpochMilli(grownAtMs)
                                + ", so " + KEY_INDEX
                                + "=true would miss the earlier records of most keys; copy it to a new topic, or wait until retention has deleted them");
    }

    /** A key that moved to another partition would seem to have no records. */
    static Outcome checkGrowth(TopicImage topic) {
        return !hasKeyIndex(topic.configs())
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.INVALID_PARTITIONS,
                        "topic '" + topic.name() + "' has " + KEY_INDEX + "=true, and with more partitions ReadKey and"
                                + " expected_key_offset would no longer find the records of most keys; copy it to a larger topic");
    }
}
