package io.lograft.cli.group;

import io.lograft.base.Clock;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.diagnostics.lag.GroupPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * When the first record was written that a group has not read: how far behind it is in time. Reads that one record of each
 * partition, without being a member. Used by one thread.
 */
public final class FirstUnread implements AutoCloseable {
    /** Each partition sends more than the one record, so few are asked at a time. */
    private static final int AT_ONCE = 500;

    private static final Duration WAIT = Duration.ofMillis(100);

    private final Consumer consumer;
    private final Clock clock;

    public FirstUnread(LograftClient client, Clock clock) {
        // Where the record is deleted already, the first that is left is the first unread one.
        this.consumer = client.consumer(ConsumerConfig.defaults()
                .with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest")
                // Only timestamps are read, and the lag counts records behind an open transaction too.
                .with(ConsumerConfig.ISOLATION_LEVEL, "read_uncommitted"));
        this.clock = clock;
    }

    /** Time stamps in ms since 1970 UTC, by partition; those are missing that were not told in time. */
    public Map<TopicPartition, Long> timestampsMs(List<GroupPartition> positions, long limitMs) {
        List<GroupPartition> behind = positions.stream()
                .filter(position -> position.lag().orElse(0) > 0)
                .toList();
        Map<TopicPartition, Long> found = new HashMap<>();
        long endMs = clock.monotonicMs() + limitMs;
        for (int from = 0; from < behind.size() && clock.monotonicMs() < endMs; from += AT_ONCE) {
            read(behind.subList(from, Math.min(behind.size(), from + AT_ONCE)), found, endMs);
        }
        consumer.assign(List.of());
        return found;
    }

    private void read(List<GroupPartition> positions, Map<TopicPartition, Long> found, long endMs) {
        Set<TopicPartition> open = new HashSet<>();
        positions.forEach(position -> open.add(position.partition()));
        consumer.assign(open);
        positions.forEach(
                position -> consumer.seek(position.partition(), Math.max(position.committed(), position.logStart())));
        while (!open.isEmpty() && clock.monotonicMs() < endMs) {
            int before = open.size();
            for (ConsumerRecord record : consumer.poll(WAIT)) {
                if (open.remove(record.partition())) {
                    found.put(record.partition(), record.timestampMs());
                }
            }
            // Only transaction markers may be left.
            open.removeIf(partition -> consumer.currentLag(partition).orElse(1) == 0);
            if (open.size() < before) {
                consumer.assign(open);
            }
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
