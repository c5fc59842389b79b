package io.lograft.dataplane.replica;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.tier.v1.SpanningTransaction;
import org.jspecify.annotations.NullMarked;

/** What a feature does for one replica as its role changes. All calls are on the partition's loop. */
@NullMarked
public interface ReplicaExtension {
    /** Called for every replica that the node opens, so an extension that has nothing to do must cost little. */
    interface Factory {
        ReplicaExtension attach(Replica replica);
    }

    /** The replica, as its extensions may use it. */
    interface Replica {
        EventLoop loop();

        ReplicaLog log();

        /** Must be called before the log is truncated or reset. The replica takes no role until {@link #onTruncated}. */
        void onTruncationBegins();

        /** The truncation is complete, and the replica tries again to take its role. */
        void onTruncated();

        /** The extension no longer delays the role. */
        void resume();
    }

    /** The replica while it leads in one leader epoch. */
    interface Leader {
        /** Whether its high watermark is known to be current. */
        boolean isReady();

        /**
         * Writes the marker of a transaction whose outcome is known from elsewhere, if this log has forgotten the transaction and no coordinator
         * will end it. Returns false if the log cannot take a marker yet.
         */
        boolean endIfForgotten(SpanningTransaction transaction);
    }

    /**
     * The replica has no role, and is about to take the one that the metadata gives it. Returns true to delay that until {@link Replica#resume} or
     * {@link Replica#onTruncated}, after which this is called again. Later extensions are not asked meanwhile.
     *
     * @param mayLackRecords whether the replica is about to lead, and may lack records that were committed
     */
    boolean delaysRole(PartitionState state, boolean mayLackRecords);

    /** The replica has begun to lead, or its metadata has changed within the leader epoch. */
    default void onLeading(PartitionState state, Leader leader) {}

    /** The replica has stopped leading, has failed, or is closed. */
    default void onStopped() {}
}
