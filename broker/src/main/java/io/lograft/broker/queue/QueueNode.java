package io.lograft.broker.queue;

import io.lograft.base.Net;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.transaction.TransactionPeers;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.QueueSettings;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What queues use of their node. Thread-safe.
 *
 * @param net reaches node ports as this node
 * @param windows the number of open windows, which share a part of the connections' pool
 */
record QueueNode(
        DataPlane dataPlane,
        MetadataView view,
        TransactionPeers steps,
        Net net,
        NodeMemory memory,
        AtomicInteger windows) {
    /** An unfinished record with its batch and its entry by key. */
    static final int SLOT_BYTES = 128;

    /** A window may always hold this many records; it is charged for them when it opens. */
    static final int SLOTS_MIN = 32;

    static final int WINDOW_BYTES = 2_048 + SLOTS_MIN * SLOT_BYTES;

    ClusterImage image() {
        return view.image();
    }

    /** How many records a window may hold now: its setting, or its equal part of a third of the pool. */
    int capacity(QueueSettings settings) {
        long share = memory.connections().bytesMax() / 3 / Math.max(1, windows.get()) / SLOT_BYTES;
        return (int) Math.min(settings.windowRecords(), Math.max(SLOTS_MIN, share));
    }

    /** -1 unless this node leads the partition. */
    int leaderEpoch(TopicIdPartition id) {
        PartitionImage partition = image().partition(id);
        return partition != null && partition.leader() == dataPlane.brokerId() ? partition.leaderEpoch() : -1;
    }
}
