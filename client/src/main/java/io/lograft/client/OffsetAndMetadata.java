package io.lograft.client;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.proto.v1.GroupOffset;
import java.nio.charset.StandardCharsets;

/**
 * How far a group has come in a partition.
 *
 * @param offset the next record to read: that of the last one done, and 1
 * @param leaderEpoch of the last record done ({@link ConsumerRecord#leaderEpoch}), by which a reader notices that a log was
 *     cut; -1 if not known
 * @param metadata whatever the committer wants to find again, at most 4,096 bytes
 * @param committedAtMs when it was committed, ms since 1970-01-01 UTC; -1 before that
 */
public record OffsetAndMetadata(long offset, int leaderEpoch, String metadata, long committedAtMs) {
    private static final int METADATA_BYTES_MAX = 4_096;

    public OffsetAndMetadata {
        if (offset < 0) {
            throw new IllegalArgumentException("offset must be 0 or more, was " + offset);
        }
        int bytes = metadata.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > METADATA_BYTES_MAX) {
            throw new IllegalArgumentException("metadata is " + bytes + " bytes in UTF-8, and the limit is "
                    + METADATA_BYTES_MAX + "; store it elsewhere, and its key here");
        }
    }

    /** Without metadata. */
    public OffsetAndMetadata(long offset) {
        this(offset, -1, "", -1);
    }

    public OffsetAndMetadata(long offset, int leaderEpoch, String metadata) {
        this(offset, leaderEpoch, metadata, -1);
    }

    /** To go on after this record. */
    public static OffsetAndMetadata after(ConsumerRecord record) {
        return new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), "");
    }

    static OffsetAndMetadata of(GroupOffset message) {
        return new OffsetAndMetadata(
                message.getOffset(), message.getLeaderEpoch(), message.getMetadata(), message.getCommittedAtMs());
    }

    static TopicPartition partitionOf(GroupOffset message) {
        return new TopicPartition(message.getTopic(), message.getPartition());
    }

    GroupOffset toMessage(TopicIdPartition id) {
        return GroupOffset.newBuilder()
                .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                .setPartition(id.partition())
                .setOffset(offset)
                .setLeaderEpoch(leaderEpoch)
                .setLeaderEpochKnown(leaderEpoch == 0)
                .setMetadata(metadata)
                .build();
    }
}
