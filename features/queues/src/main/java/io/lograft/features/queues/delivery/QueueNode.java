package io.lograft.features.queues.delivery;

import io.lograft.base.Net;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.coordinator.ShareStates;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.features.queues.window.Window;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.TopicSettings;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What queues use of their node. Thread-safe.
 *
 * @param net reaches node ports as this node
 * @param windows the number of open windows, which share a part of the connections' pool
 * @param grownBytes what they are charged for beyond {@link #WINDOW_BYTES}
 * @param pageBytes what their parked records are charged for
 */
record QueueNode(
        DataPlane dataPlane,
        MetadataView view,
        ShareStates states,
        Net net,
        NodeMemory memory,
        AtomicInteger windows,
        AtomicLong grownBytes,
        AtomicLong pageBytes,
        QueueStarts starts) {
    /** An unfinished record with its batch and its entry by key. */
    static final int SLOT_BYTES = 128;

    /** A window may always hold this many records; it is charged for them when it opens. */
    static final int SLOTS_MIN = 32;

    static final int WINDOW_BYTES = 2_048 + SLOTS_MIN * SLOT_BYTES;

    ClusterImage image() {
        return view.image();
    }

    /** Whether every node knows suspects, and starts that are stored for a whole topic. */
    boolean hasRetryFormats() {
        return image().level().number() >= FeatureLevel.QUEUE_RETRIES;
    }

    /** Whether every node knows pages, stored locks and reasons. */
    boolean hasPullFormats() {
        return image().level().number() >= FeatureLevel.QUEUE_PULLS;
    }

    /** Whether pages may grow. With the windows' third, they stay below the use of the pool at which connections are refused. */
    boolean hasSpareMemory() {
        return memory.connections().bytesInFlight() < memory.connections().bytesMax() / 5 * 2;
    }

    /** What the pages of all windows may take after a load. It exceeds the limit for parking, because a node takes over the partitions of failed ones. */
    long loadedPageBytesMax() {
        return memory.connections().bytesMax() / 5 * 3;
    }

    /** Reasons count as part of their windows, and may take these a little beyond their third. */
    boolean hasMemoryForReasons() {
        return grownBytes.get() < memory.connections().bytesMax() / 5 * 2;
    }

    /** How many records a window may hold now: its setting, or its equal part of a third of the pool, as far as other windows have left that free. */
    int capacity(Window window) {
        long poolBytes = memory.connections().bytesMax();
        // Together with loaded pages, windows stay below the use of the pool at which connections are refused.
        long third = Math.min(poolBytes / 3, poolBytes / 10 * 7 - pageBytes.get());
        long share = third / Math.max(1, windows.get()) / SLOT_BYTES;
        long available = window.size() + Math.max(0, third - grownBytes.get()) / SLOT_BYTES;
        return (int) Math.min(window.settings().windowRecords(), Math.max(SLOTS_MIN, Math.min(share, available)));
    }

    /** -1 if the topic deletes no record by age. */
    long retentionMs(TopicId id) {
        TopicImage topic = image().topic(id);
        TopicSettings settings = topic == null ? null : TopicSettings.of(topic.configs());
        return settings != null && settings.delete() ? settings.retentionMs() : -1;
    }

    /** -1 unless this node leads the partition. */
    int leaderEpoch(TopicIdPartition id) {
        PartitionImage partition = image().partition(id);
        return partition != null && partition.leader() == dataPlane.brokerId() ? partition.leaderEpoch() : -1;
    }
}
