package io.lograft.client;

import io.lograft.proto.v1.QueuePartition;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A queue's workers and start offsets, and the figures of the partitions that it has read. */
@NullMarked
public record QueueDescription(GroupDescription group, List<QueuePartition> partitions) {
    /** Leaves out partitions whose leader did not respond. */
    public long waiting() {
        return partitions.stream()
                .mapToLong(partition -> Math.max(0, partition.getWaiting()))
                .sum();
    }

    /** Whether every leader responded, so that {@link #waiting} is more than a lower bound. */
    public boolean isWaitingKnown() {
        return partitions.stream().allMatch(partition -> partition.getWaiting() >= 0);
    }

    public long inFlight() {
        return partitions.stream().mapToLong(QueuePartition::getInFlight).sum();
    }

    public long delayed() {
        return partitions.stream().mapToLong(QueuePartition::getDelayed).sum();
    }

    /** Since the last reset, whether or not they have reached a dead-letter topic. */
    public long dead() {
        return partitions.stream().mapToLong(QueueDescription::dead).sum();
    }

    public static long dead(QueuePartition partition) {
        return partition.getDeadPending() + partition.getDeadLettered() + partition.getDiscarded();
    }
}
