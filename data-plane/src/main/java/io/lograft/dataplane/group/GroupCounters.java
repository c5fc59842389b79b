package io.lograft.dataplane.group;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Totals over a node's replicas of the offsets topic. Thread-safe. */
final class GroupCounters {
    private final Map<Integer, Long> bytesByPartition = new HashMap<>();
    private final LongAdder rebalances = new LongAdder();
    private long stateBytes;

    /** Estimated heap use of all groups, on leader and follower replicas. */
    synchronized long stateBytes() {
        return stateBytes;
    }

    synchronized void setStateBytes(int partition, long bytes) {
        Long before = bytesByPartition.put(partition, bytes);
        stateBytes += bytes - (before == null ? 0 : before);
    }

    /** Times that partitions were shared out otherwise than before. */
    long rebalances() {
        return rebalances.sum();
    }

    void rebalanced() {
        rebalances.increment();
    }
}
