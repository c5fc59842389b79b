package io.lograft.client;

import io.lograft.base.TopicPartition;
import io.lograft.proto.batch.RecordHeader;
import java.util.List;

/**
 * A record as it was read. Its arrays are its own.
 *
 * @param timestampMs ms since 1970-01-01 UTC
 * @param leaderEpoch under which it was written
 * @param key may be null
 * @param value may be null
 * @param groupEpoch the group's epoch when this consumer was given the partition; -1 without a subscription. Each later owner's is
 *     higher, so a store that refuses a lower one than it has seen for the partition fences former owners
 */
public record ConsumerRecord(
        TopicPartition partition,
        long offset,
        long timestampMs,
        int leaderEpoch,
        byte[] key,
        byte[] value,
        List<RecordHeader> headers,
        int groupEpoch) {
    /** A record that was not read as a member of a group. */
    public ConsumerRecord(
            TopicPartition partition,
            long offset,
            long timestampMs,
            int leaderEpoch,
            byte[] key,
            byte[] value,
            List<RecordHeader> headers) {
        this(partition, offset, timestampMs, leaderEpoch, key, value, headers, -1);
    }
}
