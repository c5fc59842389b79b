package io.lograft.metadata.op;

import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.QueueSettings;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The settings of share groups, and of their dead-letter topics. Pure. */
@NullMarked
final class QueueConfigs {
    private static final int HOUR_MS = 3_600_000;
    private static final ConfigType PAUSE = new ConfigType.Whole(0, 24 * HOUR_MS, false);

    static final List<ConfigKey> GROUP = List.of(
            key(
                    QueueSettings.SESSION_TIMEOUT,
                    new ConfigType.Whole(6_000, HOUR_MS, false),
                    "Session timeout of Kafka's share consumers."),
            key(
                    QueueSettings.HEARTBEAT_INTERVAL,
                    new ConfigType.Whole(100, 15_000, false),
                    "Heartbeat interval of Kafka's share consumers; at most a third of the session timeout is used."),
            key(
                    QueueSettings.LOCK,
                    new ConfigType.Whole(1_000, HOUR_MS, false),
                    "How long a worker of a queue holds a record unless it renews the lock."),
            key(
                    QueueSettings.DELIVERY_LIMIT,
                    new ConfigType.Whole(1, 1_000, true),
                    "After this many failed attempts a record is dead. With -1 it is retried until a worker accepts or rejects it."),
            key(
                    QueueSettings.WINDOW,
                    new ConfigType.Whole(100, 10_000, false),
                    "The unfinished records in a queue's window of each partition. Delayed ones are parked outside it while the nodes have memory for that."),
            key(
                    QueueSettings.OFFSET_RESET,
                    new ConfigType.Matching(
                            "string",
                            "latest|earliest|by_duration:P(?=.)(\\d{1,5}D)?(T(?=.)(\\d{1,9}H)?(\\d{1,9}M)?(\\d{1,9}(\\.\\d{1,9})?S)?)?",
                            "latest, earliest or by_duration:PnDTnHnMnS"),
                    "Where a queue begins in a topic. It applies once, to all partitions, when the first worker reads the topic."),
            key(
                    QueueSettings.ISOLATION,
                    new ConfigType.Choice(List.of("read_uncommitted", "read_committed")),
                    "With read_committed, a queue skips aborted records and waits for open transactions. With read_uncommitted, it delivers the records of both."),
            key(QueueSettings.RENEW, KafkaConfigs.SWITCH, "Whether workers may renew locks."),
            key(
                    QueueSettings.BACKOFF,
                    PAUSE,
                    "The pause before a record's second delivery. It doubles with each further one."),
            key(QueueSettings.BACKOFF_MAX, PAUSE, "The pause stops doubling here."),
            key(
                    QueueSettings.KEY_ORDER,
                    KafkaConfigs.SWITCH,
                    "Deliver a record only when the earlier records of its key and partition are finished."),
            key(
                    QueueSettings.DEAD_LETTER_TOPIC,
                    new ConfigType.Matching(
                            "string", "(?!__)[a-zA-Z0-9._-]{0,249}", "a topic name that does not begin with __"),
                    "The topic for records that are rejected or reach the delivery limit. Without one they are discarded."),
            key(
                    QueueSettings.DEAD_LETTER_COPY,
                    KafkaConfigs.SWITCH,
                    "Whether a dead letter has the record's key, value and headers, or only names the record."));

    static final List<ConfigKey> CLUSTER = GROUP.stream()
            .filter(key -> QueueSettings.INHERITED.contains(key.name()))
            .map(key -> new ConfigKey(
                    QueueSettings.CLUSTER_PREFIX + key.name(),
                    key.defaultValue(),
                    key.type(),
                    "Default of the queue setting " + key.name() + "."))
            .toList();

    static final List<ConfigKey> TOPIC = List.of(new ConfigKey(
            QueueSettings.DEAD_LETTER_CONSENT,
            "false",
            KafkaConfigs.SWITCH,
            "Whether queues may write dead letters to this topic."));

    private QueueConfigs() {}

    private static ConfigKey key(String name, ConfigType type, String description) {
        return new ConfigKey(name, QueueSettings.DEFAULTS.getOrDefault(name, ""), type, description);
    }

    /** The feature level that this value of a queue's setting needs. Older nodes would take -1 for a limit that every record has reached. */
    static int levelOf(String name, String value) {
        return name.endsWith(QueueSettings.DELIVERY_LIMIT) && Long.parseLong(value) == QueueSettings.NO_LIMIT
                ? FeatureLevel.QUEUE_RETRIES
                : FeatureLevel.QUEUES;
    }

    static boolean has(String name) {
        return QueueSettings.DEFAULTS.containsKey(name)
                || name.equals(QueueSettings.DEAD_LETTER_CONSENT)
                || CLUSTER.stream().anyMatch(key -> key.name().equals(name));
    }
}
