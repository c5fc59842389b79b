package io.lograft.torture.sim;

import io.lograft.dataplane.log.producer.ProducerBudget;
import io.lograft.dataplane.log.store.DiskLogsOptions;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Which features a seed exercises. Odd seeds keep every record and every producer. Even seeds add delivery timeouts, producer
 * expiry and a pipelining client, and take turns with the settings of the main topic.
 */
@NullMarked
enum Profile {
    PLAIN,
    EVICTION,
    RETENTION,
    COMPACTION,
    ASYNC_FLUSH;

    static final long DELIVERY_TIMEOUT_MS = 2_000;
    static final long PRODUCER_EXPIRATION_MS = 8_000;
    static final long RETENTION_MS = 5_000;
    static final long DELETE_RETENTION_MS = 6_000;

    /** After this long without writes, all retention, compaction and expiry must be complete. */
    static final long IDLE_MS = 20_000;

    private static final long UPKEEP_INTERVAL_MS = 400;
    private static final long FEW_PRODUCERS = 8;

    static Profile of(long seed) {
        return seed % 2 == 1 ? PLAIN : values()[1 + (int) (seed / 2 % 4)];
    }

    boolean hasTimeouts() {
        return this != PLAIN;
    }

    long deliveryTimeoutMs() {
        return hasTimeouts() ? DELIVERY_TIMEOUT_MS : 600_000;
    }

    /** Whether every committed batch of the topic must stay on disk byte for byte. */
    boolean keepsBatchesOf(String topic) {
        return this == PLAIN || this == EVICTION || !topic.equals(Workload.TOPIC);
    }

    Map<String, String> topicConfigs() {
        return switch (this) {
            case PLAIN, EVICTION -> Map.of();
            case RETENTION -> Map.of("retention.ms", Long.toString(RETENTION_MS), "segment.ms", "1000");
            case COMPACTION ->
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "min.compaction.lag.ms",
                        "200",
                        "max.compaction.lag.ms",
                        "1500",
                        "delete.retention.ms",
                        Long.toString(DELETE_RETENTION_MS));
            case ASYNC_FLUSH -> Map.of("flush", "async");
        };
    }

    ProducerBudget producerBudget() {
        return new ProducerBudget(
                this == EVICTION ? FEW_PRODUCERS * ProducerBudget.ENTRY_BYTES : ProducerBudget.DEFAULT_BYTES_MAX,
                hasTimeouts() ? PRODUCER_EXPIRATION_MS : ProducerBudget.DEFAULT_EXPIRATION_MS);
    }

    long upkeepIntervalMs() {
        return hasTimeouts() ? UPKEEP_INTERVAL_MS : DiskLogsOptions.DEFAULT_UPKEEP_INTERVAL_MS;
    }
}
