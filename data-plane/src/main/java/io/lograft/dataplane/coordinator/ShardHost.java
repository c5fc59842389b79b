package io.lograft.dataplane.coordinator;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.LeaderHint;

/**
 * What lives on the partitions of an internal topic: its state machine, and who is told where this node leads.
 *
 * @param <I> the image
 */
public interface ShardHost<I> {
    StateMachine<I> stateMachine();

    /**
     * This node leads the partition, and knows everything that was committed before. On the partition's loop.
     *
     * @param loop the partition's loop
     */
    Tenant lead(Shard<I> shard, EventLoop loop);

    /**
     * The local replica of the partition now holds this image outside a leadership: as a follower, or while it loads.
     * The image is empty once the replica is closed. On the partition's loop.
     */
    default void onReplicaImage(int partition, I image) {}

    /** What acts on one partition while this node leads it. On the partition's loop. */
    interface Tenant {
        /** {@link Shard#committed} moved on. */
        void onCommitted();

        /** The leadership is over; the shard takes nothing more. The last call. */
        void onEnd(ErrorCode error, String message, LeaderHint leader);
    }
}
