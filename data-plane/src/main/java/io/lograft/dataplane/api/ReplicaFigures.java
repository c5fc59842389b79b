package io.lograft.dataplane.api;

import io.lograft.base.TopicPartition;
import io.lograft.dataplane.log.LogSize;
import io.lograft.proto.v1.ActiveProducer;

/**
 * A replica on this node as it was at a moment.
 *
 * @param leading whether this node leads the partition
 * @param replicas how many there are of the partition
 * @param inSync how many of them are in sync
 * @param endOffset offset that the next record gets
 * @param size files of the replica's log
 * @param lag how far the slowest other replica is behind; {@link Lag#NONE} where this node does not lead
 * @param oldestTransaction null if none is open, or this node does not lead
 */
public record ReplicaFigures(
        TopicPartition partition,
        boolean leading,
        int replicas,
        int inSync,
        long endOffset,
        LogSize size,
        Lag lag,
        ActiveProducer oldestTransaction) {
    /**
     * How far a replica is behind its leader.
     *
     * @param records that it has yet to confirm
     * @param ms since it last had everything; 0 while it has
     */
    public record Lag(long records, long ms) {
        public static final Lag NONE = new Lag(0, 0);

        /** The greater of each. */
        public Lag max(Lag other) {
            return new Lag(Math.max(records, other.records), Math.max(ms, other.ms));
        }
    }
}
