package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.ReplicaLog;

/** What a {@link PushTarget} needs of the leader, and tells it. Called on the partition's loop. */
public interface PushSource {
    ReplicaLog log();

    /** The leader's high watermark. */
    long highWatermark();

    /** Whether the replica is in the committed ISR, or has left it only for being slow and does not lag yet. No rate limit applies then. */
    boolean isInSync();

    /** Whether the replica gets only bounds, because its disk is full. */
    boolean isPaused();

    /** The replica's durable log start offset; {@link #onAck} follows. */
    void onStartOffset(long startOffset);

    /** The replica acknowledged a position in the current attempt. */
    void onAck(int leaderEpoch, long positionOffset);

    /** The replica cannot go on; the attempt is over. */
    void onStalled(ErrorCode code, String message);

    /** The link is gone, or the replica withdrew; the attempt is over. */
    void onDetached();

    /** The log begins after the batch that the replica needs next; the attempt is over, the replica is told to offer again. */
    void onTooOld(long nextOffset);

    /** Reading the leader's own log failed; the attempt is over, the replica is told to offer again. */
    void onReadFailed(ErrorCode code, String message);
}
