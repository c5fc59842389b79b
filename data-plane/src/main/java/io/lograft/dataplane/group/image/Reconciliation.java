package io.lograft.dataplane.group.image;

import org.jspecify.annotations.NullMarked;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What a Kafka member has been told. A gRPC member's connection holds this instead.
 *
 * @param previousEpoch the epoch that the member still has if the last response was lost
 * @param ownedSince the partitions that it may own, by the epoch in which it received them
 * @param revoking those of them that it was told to revoke
 */
@NullMarked
public record Reconciliation(
        int epoch, int previousEpoch, PSortedMap<Integer, PartitionSet> ownedSince, PartitionSet revoking) {
    public static final Reconciliation NONE = new Reconciliation(0, 0, TreePMap.empty(), PartitionSet.EMPTY);

    private static final int EPOCH_BYTES = 150;

    /** Includes the partitions being revoked. */
    public PartitionSet owned() {
        return PartitionSet.union(ownedSince.values());
    }

    /** The partitions that the member has owned without interruption since that epoch. */
    public PartitionSet ownedAt(int olderEpoch) {
        return PartitionSet.union(ownedSince.headMap(olderEpoch, true).values());
    }

    /** The assignment to send to the member. */
    public PartitionSet granted() {
        return owned().minus(revoking);
    }

    public Reconciliation revoke(PartitionSet partitions) {
        return new Reconciliation(epoch, previousEpoch, ownedSince, partitions);
    }

    /** The member has completed its revocation. */
    public Reconciliation released() {
        if (revoking.isEmpty()) {
            return this;
        }
        PSortedMap<Integer, PartitionSet> kept = TreePMap.empty();
        for (var entry : ownedSince.entrySet()) {
            PartitionSet rest = entry.getValue().minus(revoking);
            kept = rest.isEmpty() ? kept : kept.plus(entry.getKey(), rest);
        }
        return new Reconciliation(epoch, previousEpoch, kept, PartitionSet.EMPTY);
    }

    /** Moves to an epoch; {@code knownEpoch} is the one in the member's request. */
    public Reconciliation advance(int newEpoch, int knownEpoch) {
        return newEpoch == epoch ? this : new Reconciliation(newEpoch, knownEpoch, ownedSince, revoking);
    }

    /** Adds the partitions that are new, under the current epoch. */
    public Reconciliation grant(PartitionSet partitions) {
        PartitionSet added = partitions.minus(owned());
        if (added.isEmpty()) {
            return this;
        }
        PartitionSet ofEpoch =
                ownedSince.getOrDefault(epoch, PartitionSet.EMPTY).plus(added);
        return new Reconciliation(epoch, previousEpoch, ownedSince.plus(epoch, ofEpoch), revoking);
    }

    /** Counts partitions twice, so that revoking them never grows the state. */
    long bytes() {
        return ownedSince.isEmpty()
                ? 0
                : ownedSince.values().stream()
                        .mapToLong(set -> EPOCH_BYTES + 2 * set.bytes())
                        .sum();
    }
}
