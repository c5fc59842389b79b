package io.lograft.metadata.image;

import io.lograft.proto.metadata.v1.LossCause;

/**
 * A replica that is not good.
 *
 * @param brokerId on which broker
 * @param kind what is the matter
 * @param lastEpoch epoch of its last batch, -1 if its log is empty
 * @param endOffset its log end
 * @param cause why it may lack records; unspecified if it lost nothing, and below feature level 10
 * @param lastSeen a data directory with this mark makes the replica whole again; {@link DirectoryMark#NONE} if none would
 */
public record ReplicaFault(
        int brokerId, FaultKind kind, int lastEpoch, long endOffset, LossCause cause, DirectoryMark lastSeen) {
    /** With what feature levels below 10 can store. */
    public ReplicaFault(int brokerId, FaultKind kind, int lastEpoch, long endOffset) {
        this(brokerId, kind, lastEpoch, endOffset, LossCause.LOSS_CAUSE_UNSPECIFIED, DirectoryMark.NONE);
    }

    /** The same fault of a replica whose log now ends elsewhere. */
    public ReplicaFault endingAt(int epoch, long offset) {
        return new ReplicaFault(brokerId, kind, epoch, offset, cause, lastSeen);
    }
    /** Whether this replica's log reaches further than the other's: by (epoch, end). */
    public boolean reachesFurtherThan(ReplicaFault other) {
        return lastEpoch != other.lastEpoch ? lastEpoch > other.lastEpoch : endOffset > other.endOffset;
    }
}
