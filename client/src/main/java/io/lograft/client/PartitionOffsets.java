package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.Failures;
import io.lograft.client.core.FoundOffset;
import io.lograft.client.core.OffsetLookup;
import io.lograft.client.core.OffsetSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks leaders where their logs begin and end, and waits for the answers. For threads of the application. */
final class PartitionOffsets {
    private static final long STUCK_MS = 10_000;

    private final OffsetLookup lookup;
    private final TopicLookup topics;

    PartitionOffsets(OffsetLookup lookup, TopicLookup topics) {
        this.lookup = lookup;
        this.topics = topics;
    }

    /** The same lookups, for which a partition ends at its last stable offset. */
    PartitionOffsets readCommitted() {
        return new PartitionOffsets(lookup.withReadCommitted(true), topics);
    }

    /** The offset of each partition that the position means. */
    Map<TopicPartition, Long> find(Collection<TopicPartition> partitions, OffsetSpec spec, long timeoutMs) {
        Map<TopicPartition, OffsetSpec> wanted = new LinkedHashMap<>();
        partitions.forEach(partition -> wanted.put(partition, spec));
        Map<TopicPartition, Long> result = new LinkedHashMap<>();
        find(wanted, timeoutMs).forEach((partition, found) -> result.put(partition, found.offset()));
        return result;
    }

    /** For each partition the first record of that time or later; none where there is no such record. */
    Map<TopicPartition, OffsetAndTimestamp> findTimes(Map<TopicPartition, Long> timestampsMs, long timeoutMs) {
        Map<TopicPartition, OffsetSpec> wanted = new LinkedHashMap<>();
        timestampsMs.forEach((partition, timestampMs) -> wanted.put(partition, OffsetSpec.at(timestampMs)));
        return times(find(wanted, timeoutMs));
    }

    /** Without the partitions that hold no such record. */
    static Map<TopicPartition, OffsetAndTimestamp> times(Map<TopicPartition, FoundOffset> found) {
        Map<TopicPartition, OffsetAndTimestamp> result = new LinkedHashMap<>();
        found.forEach((partition, offset) -> {
            if (offset.offset() >= 0) {
                result.put(partition, new OffsetAndTimestamp(offset.offset(), offset.timestampMs()));
            }
        });
        return result;
    }

    /** All partitions of a topic, by index. */
    List<TopicPartition> partitionsOf(String topic, long timeoutMs) {
        return await(
                topics.with(List.of(topic), timeoutMs, found -> {
                    List<TopicPartition> all = new ArrayList<>();
                    found.get(topic)
                            .partitions()
                            .forEach(partition -> all.add(new TopicPartition(topic, partition.partition())));
                    return CompletableFuture.completedFuture(all);
                }),
                timeoutMs);
    }

    /** As {@link #find}, without waiting; completes on the client's loop. Any thread may ask. */
    CompletableFuture<Map<TopicPartition, FoundOffset>> ask(Map<TopicPartition, OffsetSpec> wanted, long timeoutMs) {
        List<String> names = wanted.keySet().stream().map(TopicPartition::topic).toList();
        return topics.with(names, timeoutMs, known -> {
            Map<TopicIdPartition, OffsetSpec> byId = new LinkedHashMap<>();
            wanted.forEach((partition, spec) -> byId.put(TopicLookup.id(partition, known), spec));
            return lookup.find(byId, timeoutMs).thenApply(found -> {
                Map<TopicPartition, FoundOffset> result = new LinkedHashMap<>();
                wanted.keySet()
                        .forEach(partition -> result.put(partition, found.get(TopicLookup.id(partition, known))));
                return result;
            });
        });
    }

    private Map<TopicPartition, FoundOffset> find(Map<TopicPartition, OffsetSpec> wanted, long timeoutMs) {
        return await(ask(wanted, timeoutMs), timeoutMs);
    }

    /** Waits for an answer from the client's loop. */
    static <T> T await(CompletableFuture<T> future, long timeoutMs) {
        try {
            // The future has a limit of its own; this one is for a loop that hangs.
            return future.get(timeoutMs + STUCK_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw Failures.of(failed);
        } catch (TimeoutException stuck) {
            throw new LograftException(
                    ErrorCode.TIMED_OUT,
                    "the client's thread did not respond for " + (timeoutMs + STUCK_MS)
                            + " ms; a callback may be blocking it: check its stack trace",
                    stuck);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LograftException(
                    ErrorCode.TIMED_OUT, "the thread was interrupted while waiting for a response", interrupted);
        }
    }
}
