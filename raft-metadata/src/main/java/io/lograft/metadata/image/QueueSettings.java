package io.lograft.metadata.image;

import io.lograft.base.Backoff;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The settings of one share group. Pure.
 *
 * @param deliveryLimit {@link #NO_LIMIT} for none
 * @param deadLetterTopic empty for none
 */
@NullMarked
public record QueueSettings(
        int lockMs,
        int deliveryLimit,
        int windowRecords,
        String offsetReset,
        boolean readCommitted,
        boolean renews,
        long backoffMs,
        long backoffMaxMs,
        boolean keyOrder,
        String deadLetterTopic,
        boolean copiesDeadLetters) {
    public static final String SESSION_TIMEOUT = "share.session.timeout.ms";
    public static final String HEARTBEAT_INTERVAL = "share.heartbeat.interval.ms";
    public static final String LOCK = "share.record.lock.duration.ms";
    public static final String DELIVERY_LIMIT = "share.delivery.count.limit";
    public static final String WINDOW = "share.partition.max.record.locks";
    public static final String OFFSET_RESET = "share.auto.offset.reset";
    public static final String ISOLATION = "share.isolation.level";
    public static final String RENEW = "share.renew.acknowledge.enable";
    public static final String BACKOFF = "share.retry.backoff.ms";
    public static final String BACKOFF_MAX = "share.retry.backoff.max.ms";
    public static final String KEY_ORDER = "share.key.order.enable";
    public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    public static final String DEAD_LETTER_COPY = "errors.deadletterqueue.copy.record.enable";

    /** The setting of a topic that lets queues write dead letters to it. */
    public static final String DEAD_LETTER_CONSENT = "errors.deadletterqueue.group.enable";

    /** Precedes an ISO 8601 duration in {@link #OFFSET_RESET}. */
    public static final String BY_DURATION = "by_duration:";

    /** The value of {@link #DELIVERY_LIMIT} with which a record is retried until a worker accepts or rejects it. */
    public static final int NO_LIMIT = -1;

    /** Unlike Kafka's defaults, these discard no record, skip none, and deliver no aborted one. */
    public static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry(SESSION_TIMEOUT, "45000"),
            Map.entry(HEARTBEAT_INTERVAL, "5000"),
            Map.entry(LOCK, "30000"),
            Map.entry(DELIVERY_LIMIT, Integer.toString(NO_LIMIT)),
            Map.entry(WINDOW, "2000"),
            Map.entry(OFFSET_RESET, "earliest"),
            Map.entry(ISOLATION, "read_committed"),
            Map.entry(RENEW, "true"),
            Map.entry(BACKOFF, "1000"),
            Map.entry(BACKOFF_MAX, "60000"),
            Map.entry(KEY_ORDER, "false"),
            Map.entry(DEAD_LETTER_TOPIC, ""),
            Map.entry(DEAD_LETTER_COPY, "true"));

    /** The settings whose default is a cluster setting or an option, named with {@link #CLUSTER_PREFIX}. */
    public static final List<String> INHERITED =
            List.of(SESSION_TIMEOUT, HEARTBEAT_INTERVAL, LOCK, DELIVERY_LIMIT, WINDOW);

    public static final String CLUSTER_PREFIX = "group.";

    public static QueueSettings of(ClusterImage image, String group) {
        return of(inForce(image, group));
    }

    /** What is set for the group, or else for the cluster. */
    public static Map<String, String> inForce(ClusterImage image, String group) {
        Map<String, String> set = GroupSettings.of(image, group);
        for (String prefix : List.of(CLUSTER_PREFIX, InheritedSettings.FILE_PREFIX + CLUSTER_PREFIX)) {
            INHERITED.forEach(key ->
                    set.computeIfAbsent(key, unset -> image.clusterConfigs().get(prefix + key)));
        }
        return set;
    }

    /** From the valid settings that a group has. */
    public static QueueSettings of(Map<String, String> set) {
        return new QueueSettings(
                number(set, LOCK),
                number(set, DELIVERY_LIMIT),
                number(set, WINDOW),
                value(set, OFFSET_RESET),
                value(set, ISOLATION).equals("read_committed"),
                Boolean.parseBoolean(value(set, RENEW)),
                number(set, BACKOFF),
                number(set, BACKOFF_MAX),
                Boolean.parseBoolean(value(set, KEY_ORDER)),
                value(set, DEAD_LETTER_TOPIC),
                Boolean.parseBoolean(value(set, DEAD_LETTER_COPY)));
    }

    /** A numeric setting, or its default. */
    public static int number(Map<String, String> set, String key) {
        return Integer.parseInt(value(set, key));
    }

    private static String value(Map<String, String> set, String key) {
        return set.getOrDefault(key, DEFAULTS.getOrDefault(key, ""));
    }

    public boolean hasDeliveryLimit() {
        return deliveryLimit != NO_LIMIT;
    }

    /** The pause after this many failed deliveries. It is never shorter than the first. */
    public long backoffAfter(int deliveries) {
        return Math.max(backoffMs, new Backoff(backoffMs, backoffMaxMs).delayMs(deliveries));
    }

    /** Why the topic takes no dead letters; empty if it does. */
    public static Optional<String> deadLetterProblem(ClusterImage image, String name) {
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return Optional.of("the dead-letter topic '" + name + "' does not exist; create it with "
                    + DEAD_LETTER_CONSENT + "=true");
        }
        if (!takesDeadLetters(topic)) {
            return Optional.of(
                    "topic '" + name + "' takes no dead letters; set " + DEAD_LETTER_CONSENT + "=true on it");
        }
        return compactionProblem(topic);
    }

    /** Why the topic would lose dead letters; empty if it keeps them. */
    public static Optional<String> compactionProblem(TopicImage topic) {
        return topic.configs().getOrDefault("cleanup.policy", "").contains("compact")
                ? Optional.of("topic '" + topic.name()
                        + "' is compacted, and would keep one dead letter per key; set cleanup.policy=delete on it")
                : Optional.empty();
    }

    public static boolean takesDeadLetters(TopicImage topic) {
        return Boolean.parseBoolean(topic.configs().get(DEAD_LETTER_CONSENT));
    }
}
