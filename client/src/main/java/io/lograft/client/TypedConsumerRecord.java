package io.lograft.client;

import io.lograft.base.TopicPartition;
import io.lograft.proto.batch.RecordHeader;
import java.util.List;

/**
 * A record as it was read, with objects for key and value; otherwise as {@link ConsumerRecord}.
 *
 * @param key may be null
 * @param value may be null
 * @param groupEpoch the group's epoch when this consumer was given the partition; -1 without a subscription. Each later owner's is
 *     higher, so a store that refuses a lower one than it has seen for the partition fences former owners
 */
public record TypedConsumerRecord<K, V>(
        TopicPartition partition,
        long offset,
        long timestampMs,
        int leaderEpoch,
        K key,
        V value,
        List<RecordHeader> headers,
        int groupEpoch) {
    /** A record that was not read as a member of a group. */
    public TypedConsumerRecord(
            TopicPartition partition,
            long offset,
            long timestampMs,
            int leaderEpoch,
            K key,
            V value,
            List<RecordHeader> headers) {
        this(partition, offset, timestampMs, leaderEpoch, key, value, headers, -1);
    }
}
