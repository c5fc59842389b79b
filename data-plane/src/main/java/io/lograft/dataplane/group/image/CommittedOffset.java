package io.lograft.dataplane.group.image;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.proto.group.v1.OffsetOrigin;
import io.lograft.proto.group.v1.ShareClaim;

/** How far a group has come in one partition; the fields are those of {@code OffsetRecord}. */
public record CommittedOffset(
        long offset,
        int leaderEpoch,
        boolean leaderEpochKnown,
        int epochAtCommit,
        String metadata,
        long committedAtMs,
        int knownPartitions,
        OffsetOrigin origin,
        long rewoundFrom,
        ShareClaim share) {
    private static final int OVERHEAD_BYTES = 112;

    long bytes() {
        return OVERHEAD_BYTES
                + HeapBytes.of(metadata)
                + (share.getToken() == 0 && share.getWindow().isEmpty()
                        ? 0
                        : OVERHEAD_BYTES
                                + share.getWindow().size()
                                + (long) Long.BYTES * share.getSuspectHoldersCount());
    }

    GroupOffset of(TopicIdPartition id) {
        return new GroupOffset(id, offset, leaderEpoch, metadata, committedAtMs, leaderEpoch == 0 && !leaderEpochKnown);
    }
}
